using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Http.Acl;

/// <summary>Login and logout, with a bearer token or by OIDC.</summary>
internal sealed class LoginEndpoints(ApiSettings settings, ApiAgent agent)
{
    // These bodies come from unauthenticated clients. The limit is twice the size that a server accepts.
    private readonly AclRequests _requests = new(
        settings with
        {
            BodySizeMax = SizeLimits.Requests.LoginBodyBytes,
        },
        agent
    );

    public IEnumerable<Route> Routes =>
        [
            Post(
                "/v1/acl/login",
                AclMethods.Login,
                static (AclLoginParameters body) => new AclLoginRequest { Auth = body }
            ),
            Post(
                "/v1/acl/oidc/auth-url",
                AclMethods.OidcAuthUrl,
                static (OidcAuthUrlParameters body) => new OidcAuthUrlRequest { Auth = body }
            ),
            Post(
                "/v1/acl/oidc/callback",
                AclMethods.OidcCallback,
                static (OidcCallbackParameters body) => new OidcCallbackRequest { Auth = body }
            ),
            new("POST /v1/acl/logout", Scope.Global, "dc", LogoutAsync),
            new("GET /v1/internal/ui/oidc-auth-methods", Scope.Namespace, Common.Blocking, ListAsync),
        ];

    /// <summary>
    /// A step of a login. A token in the request is ignored: it is often the expired one that the login replaces.
    /// </summary>
    private Route Post<TBody, TRequest, TReply>(
        string path,
        RpcMethod<TRequest, TReply> method,
        Func<TBody, TRequest> requestOf
    )
        where TBody : class, IJsonRecord<TBody>
        where TRequest : AclWrite
        where TReply : IJsonRecord<TReply> =>
        new(
            $"POST {path}",
            Scope.Namespace,
            "dc",
            async exchange =>
            {
                if (await _requests.BodyAsync<TBody>(exchange, "Failed to decode request body") is { } body)
                {
                    var result = await agent.Server.CallAsync(
                        method,
                        requestOf(body) with
                        {
                            Datacenter = ReadDatacenter(exchange),
                        },
                        exchange.Aborted
                    );
                    await (
                        result.TryGet(out var reply, out var error)
                            ? exchange.RespondWithJsonAsync(reply)
                            : exchange.RespondWithErrorAsync(error)
                    );
                }
            }
        );

    private async ValueTask LogoutAsync(ApiExchange exchange)
    {
        // Do not fall back to the agent's default token, because any client could then delete it.
        var request = new AclLogoutRequest { Datacenter = ReadDatacenter(exchange), Token = exchange.PresentedToken };
        if (request.Token.Length == 0)
        {
            await exchange.RespondWithErrorAsync(
                StatusCodes.Status401Unauthorized,
                new RpcError(RpcErrorCode.TokenNotFound, "Supplied token does not exist")
            );
            return;
        }

        var result = await agent.Server.CallAsync(AclMethods.Logout, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }

    private ValueTask ListAsync(ApiExchange exchange) =>
        _requests.ReadAsync(
            exchange,
            AclMethods.OidcAuthMethods,
            new AclListRequest(),
            reply => exchange.RespondWithJsonListAsync(reply.AuthMethods ?? [])
        );

    private string ReadDatacenter(ApiExchange exchange) => ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter);
}
