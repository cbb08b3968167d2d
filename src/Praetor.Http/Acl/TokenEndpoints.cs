using Microsoft.AspNetCore.Http;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Http.Acl;

/// <summary><c>/v1/acl/token</c>, <c>/v1/acl/tokens</c> and <c>/v1/acl/bootstrap</c>.</summary>
internal sealed class TokenEndpoints(ApiSettings settings, ApiAgent agent)
{
    private const string CloneSuffix = "/clone";

    private readonly AclRequests _requests = new(settings, agent);

    // Anyone may send this body, which has one UUID.
    private readonly AclRequests _bootstraps = new(settings with { BodySizeMax = LargeBodies.SmallMax }, agent);

    public IEnumerable<Route> Routes =>
        [
            new("PUT /v1/acl/bootstrap", Scope.Global, "", BootstrapAsync),
            new(
                "GET /v1/acl/tokens",
                Scope.Namespace,
                $"{Common.Blocking} policy role authmethod servicename",
                ListAsync
            ),
            new("PUT /v1/acl/token", Scope.Namespace, "dc", _requests.Guard(CreateAsync)),
            new(
                "GET PUT DELETE /v1/acl/token/",
                Scope.Namespace,
                $"{Common.Blocking} expanded",
                _requests.Guard(ByAccessorAsync)
            ),
            new("GET /v1/acl/token/self", Scope.Global, Common.Blocking, SelfAsync),
            .. new TeamTokenEndpoints(settings, agent).Routes,
        ];

    private async ValueTask BootstrapAsync(ApiExchange exchange)
    {
        if (
            await _bootstraps.BodyAsync(exchange, "Request decoding failed", AclBootstrapParameters.Empty)
            is not { } body
        )
        {
            return;
        }

        var request = new AclBootstrapRequest { Datacenter = agent.Datacenter, BootstrapSecret = body.BootstrapSecret };
        var result = await agent.Server.CallAsync(AclMethods.BootstrapTokens, request, exchange.Aborted);
        if (result.TryGet(out var token, out var error))
        {
            await exchange.RespondWithJsonAsync(new AclBootstrapToken { ID = token.SecretID, Token = token });
        }
        else if (error.Code == RpcErrorCode.AclBootstrapDone)
        {
            exchange.Denial = error with { Text = $"{WellKnownErrors.PermissionDenied}: {error.Text}" };
            await exchange.RespondWithErrorAsync(StatusCodes.Status403Forbidden, exchange.Denial);
        }
        else
        {
            await exchange.RespondWithErrorAsync(error);
        }
    }

    private ValueTask ListAsync(ApiExchange exchange)
    {
        var request = new AclTokenListRequest
        {
            IncludeLocal = true,
            IncludeGlobal = true,
            Policy = exchange.Query.Get("policy"),
            Role = exchange.Query.Get("role"),
            AuthMethod = exchange.Query.Get("authmethod"),
            ServiceName = exchange.Query.Get("servicename"),
        };
        return _requests.ReadAsync(
            exchange,
            AclMethods.TokenList,
            request,
            reply => exchange.RespondWithJsonListAsync(reply.Tokens ?? [])
        );
    }

    private ValueTask ByAccessorAsync(ApiExchange exchange) =>
        (exchange.Method, exchange.PathRestText()) switch
        {
            ("PUT", var rest) when rest.EndsWith(CloneSuffix, StringComparison.Ordinal) => CloneAsync(
                exchange,
                rest[..^CloneSuffix.Length]
            ),
            ("PUT", var accessor) => UpdateAsync(exchange, accessor),
            (_, "") => exchange.RespondBadRequestAsync("Missing token AccessorID"),
            ("DELETE", var accessor) => _requests.DeleteAsync(
                exchange,
                AclMethods.TokenDelete,
                new AclTokenDeleteRequest { TokenID = accessor },
                "token"
            ),
            (_, var accessor) => ReadAsync(
                exchange,
                new AclTokenReadRequest
                {
                    TokenID = accessor,
                    TokenIDType = AclTokenReadRequest.ByAccessor,
                    Expanded = exchange.Query.Has("expanded"),
                }
            ),
        };

    private ValueTask SelfAsync(ApiExchange exchange) =>
        ReadAsync(
            exchange,
            new AclTokenReadRequest { TokenID = exchange.Token, TokenIDType = AclTokenReadRequest.BySecret }
        );

    private ValueTask ReadAsync(ApiExchange exchange, AclTokenReadRequest request) =>
        _requests.ReadAsync(
            exchange,
            AclMethods.TokenRead,
            request,
            reply =>
                reply.Token is not { } token ? exchange.RespondWithErrorAsync(AclErrors.Missing("token"))
                : request.Expanded ? exchange.RespondWithJsonAsync(Expanded(token, reply))
                : exchange.RespondWithJsonAsync(token)
        );

    private static AclExpandedToken Expanded(AclToken token, AclTokenReply reply) =>
        new()
        {
            Token = token,
            ExpandedPolicies = reply.ExpandedPolicies,
            ExpandedRoles = reply.ExpandedRoles,
            AgentAclDefaultPolicy = reply.AgentAclDefaultPolicy,
            AgentAclDownPolicy = reply.AgentAclDownPolicy,
            ResolvedByAgent = reply.ResolvedByAgent,
        };

    private ValueTask CreateAsync(ApiExchange exchange) =>
        _requests.WriteAsync(
            exchange,
            AclMethods.TokenSet,
            "Token",
            static token => new AclTokenSetRequest { AclToken = token, Create = true }
        );

    private ValueTask UpdateAsync(ApiExchange exchange, string accessor) =>
        _requests.WriteAsync(
            exchange,
            AclMethods.TokenSet,
            "Token",
            token => new AclTokenSetRequest { AclToken = token with { AccessorID = accessor } },
            token =>
                token.AccessorID.Length > 0 && token.AccessorID != accessor
                    ? "Token Accessor ID in URL and payload do not match"
                    : null
        );

    private ValueTask CloneAsync(ApiExchange exchange, string accessor) =>
        _requests.WriteAsync(
            exchange,
            AclMethods.TokenClone,
            "Token",
            token => new AclTokenSetRequest { AclToken = token with { AccessorID = accessor }, Create = true }
        );
}
