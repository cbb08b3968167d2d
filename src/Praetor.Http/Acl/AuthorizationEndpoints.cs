using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Acl;
using Praetor.Model.Json;
using Praetor.Model.Rpc;

namespace Praetor.Http.Acl;

/// <summary>
/// What a token may do (<c>/v1/internal/acl/authorize</c>), and why (<c>/v1/acl/explain</c>, which Consul does not
/// have).
/// </summary>
internal sealed class AuthorizationEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("POST /v1/internal/acl/authorize", Scope.Global, "dc", AuthorizeAsync),
            new("GET /v1/acl/explain", Scope.Namespace, "dc resource access name accessor", ExplainAsync)
            {
                ConsulPaths = static _ => ["/v1/acl/policy/", "/v1/acl/token/"],
            },
        ];

    private async ValueTask AuthorizeAsync(ApiExchange exchange)
    {
        if (await ReadQueriesAsync(exchange) is not { } queries)
        {
            return;
        }

        var request = new AclAuthorizeRequest
        {
            Datacenter = ReadDatacenter(exchange),
            Token = exchange.Token,
            AllowStale = true,
            Requests = queries,
        };
        // Authorize locally where possible. That covers the agent recovery token, and cached permissions need no
        // server.
        var result =
            request.Datacenter == agent.Datacenter
                ? (await agent.Tokens.ResolveAsync(request.Token, exchange.Aborted)).Match(
                    permissions => permissions.Authorize(queries),
                    rejection => rejection
                )
                : await agent.Server.CallAsync(AclMethods.Authorize, request, exchange.Aborted);
        if (result.TryGet(out var responses, out var error))
        {
            await exchange.RespondWithJsonListAsync(responses);
        }
        else if (Authorizer.DenyAll.Authorize(queries).Error is { } malformed)
        {
            await exchange.RespondBadRequestAsync(malformed.Text);
        }
        else
        {
            await exchange.RespondWithErrorAsync(error);
        }
    }

    private static async ValueTask<IReadOnlyList<AclAuthorizationRequest>?> ReadQueriesAsync(ApiExchange exchange)
    {
        var body = await exchange.ReadBodyAsync(SizeLimits.Requests.LoginBodyBytes);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, SizeLimits.Requests.LoginBodyBytes);
            return null;
        }

        try
        {
            return GoJson.DecodeList<AclAuthorizationRequest>(body.Bytes, "[]structs.ACLAuthorizationRequest") ?? [];
        }
        catch (JsonFormatException bad)
        {
            await exchange.RespondBadRequestAsync($"Failed to decode request body: {bad.Message}");
            return null;
        }
    }

    private async ValueTask ExplainAsync(ApiExchange exchange)
    {
        var query = new AclAuthorizationRequest
        {
            Resource = exchange.Query.Get("resource"),
            Access = exchange.Query.Get("access"),
        };
        if (!AuthorizationQueries.Parse(query).TryGet(out var requested, out var error))
        {
            await exchange.RespondBadRequestAsync($"{error.Text}. {AclNames.Choices}");
            return;
        }

        var result = await ResolveExplainedTokenAsync(exchange);
        await (
            result.TryGet(out var permissions, out error)
                ? exchange.RespondWithJsonAsync(
                    permissions.Explain(requested.Resource, requested.Access, exchange.Query.Get("name"))
                )
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private ValueTask<RpcResult<Authorizer>> ResolveExplainedTokenAsync(ApiExchange exchange)
    {
        var accessor = exchange.Query.Get("accessor");
        if (accessor.Length > 0)
        {
            return RemotePermissions.ResolveByAccessorAsync(exchange, agent, accessor);
        }

        if (ReadDatacenter(exchange) != agent.Datacenter)
        {
            return RemotePermissions.ResolveCallerAsync(exchange, agent);
        }

        return agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted);
    }

    private string ReadDatacenter(ApiExchange exchange) => ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter);
}
