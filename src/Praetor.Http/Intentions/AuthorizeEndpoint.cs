using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Mesh.Intentions;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.Intentions;

/// <summary>
/// Serves <c>/v1/agent/connect/authorize</c>, which authorizes a connection for a proxy or a native service. The agent
/// caches the target's intentions, so that a connection needs no RPC.
/// </summary>
internal sealed class AuthorizeEndpoint(ApiSettings settings, ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new(
                "POST /v1/agent/connect/authorize",
                Scope.Namespace,
                "",
                LargeBodies.Guard(agent, AuthorizeAsync, AclAccess.Write, AclResource.Service)
            ),
        ];

    private async ValueTask AuthorizeAsync(ApiExchange exchange)
    {
        if (await AgentRequests.DecodeBodyAsync<ConnectAuthorizeRequest>(exchange, settings) is not { } request)
        {
            return;
        }

        if (request.Target.Length == 0)
        {
            await exchange.RespondBadRequestAsync("Target service must be specified");
        }
        else if (!SpiffeUri.TryParse(request.ClientCertUri, out var id, out _))
        {
            await exchange.RespondBadRequestAsync("ClientCertURI not a valid Connect identifier");
        }
        else if (id is not ServiceSpiffeId caller)
        {
            await exchange.RespondBadRequestAsync("ClientCertURI not a valid Service identifier");
        }
        // Authorize first, so that a client without the permission can neither read nor fill the cache.
        else if (await _permissions.MayAsync(exchange, AclResource.Service, AclAccess.Write, request.Target))
        {
            var result = await DecideAsync(exchange, caller, request.Target);
            await (
                result.TryGet(out var decision, out var error)
                    ? exchange.RespondWithJsonAsync(decision)
                    : exchange.RespondWithErrorAsync(error)
            );
        }
    }

    private async ValueTask<RpcResult<ConnectAuthorizeResponse>> DecideAsync(
        ApiExchange exchange,
        ServiceSpiffeId caller,
        string target
    )
    {
        if (caller.Partition != SpiffeId.Default)
        {
            return new ConnectAuthorizeResponse
            {
                Reason = $"Mismatched partitions: {GoQuote.Quote(caller.Partition)} != \"default\"",
            };
        }

        var config = agent.Agent.Config;
        var request = new IntentionQueryRequest
        {
            Datacenter = agent.Datacenter,
            Token = exchange.Token,
            UseCache = config.Http.UseCache,
            Match = IntentionQueryMatch.ForDestination(target),
        };
        if (
            !(await Reads.RequestAsync(exchange, agent, IntentionMethods.Match, request)).TryGet(
                out var reply,
                out var error
            )
        )
        {
            return error;
        }

        // Only a reply with exactly one list can show that no intention exists. Any other reply must not fall back to
        // the default policy.
        if (reply.Matches is not [var intentions])
        {
            return new RpcError(RpcErrorCode.Internal, "Internal error loading matches");
        }

        var deciding = IntentionSet.Deciding(intentions ?? [], caller.Service, target);
        return new ConnectAuthorizeResponse
        {
            Authorized = IntentionSet.AllowsWithoutJwt(deciding, config.Acl.Settings.AllowsWithoutIntention),
            Reason =
                deciding is not null ? FormatReason(deciding)
                : config.Acl.Settings.DefaultIntentionPolicy.Length > 0 ? "Default intention policy"
                : "Default behavior configured by ACLs",
        };
    }

    private static string FormatReason(Intention it)
    {
        var (layer, decision) = it switch
        {
            { Permissions.Count: > 0 and var count } => ("L7", $"Permissions: {count}"),
            { Action: "allow", Jwt.Providers.Count: > 0 } => (
                "L7",
                "Requires a JWT, which only an HTTP proxy can verify"
            ),
            { Action: "allow" } => ("L4", "Action: ALLOW"),
            _ => ("L4", "Action: DENY"),
        };
        var id = it.ID.Length > 0 ? $"ID: {it.ID}, " : "";
        return $"Matched {layer} intention: {it.SourceNS}/{it.SourceName} => {it.DestinationNS}/{it.DestinationName} ({id}Precedence: {it.Precedence}, {decision})";
    }
}
