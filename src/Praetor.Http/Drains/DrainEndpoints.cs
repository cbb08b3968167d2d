using Praetor.Acl.Authorizer;
using Praetor.Agent.Drains;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Drains;

namespace Praetor.Http.Drains;

/// <summary>
/// Serves <c>/v1/praetor/drain</c>, which tells <c>praetor drain</c> what only this agent knows. Both endpoints need the
/// permission of maintenance mode.
/// </summary>
internal sealed class DrainEndpoints(ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/drain", Scope.Namespace, "service", ReadAsync)
            {
                ConsulPaths = static _ => ["/v1/agent/checks"],
            },
            new("PUT /v1/praetor/drain/checks", Scope.Namespace, "service", RunChecksAsync)
            {
                ConsulPaths = static query =>
                    [
                        "/v1/agent/checks",
                        query.Get("service").Length > 0 ? "/v1/agent/service/maintenance/" : "/v1/agent/maintenance",
                    ],
            },
        ];

    private async ValueTask ReadAsync(ApiExchange exchange)
    {
        var id = exchange.Query.Get("service");
        if (await MayDrainAsync(exchange, id))
        {
            var scope = new DrainScope(agent.Agent.Local.View, id);
            await exchange.RespondWithJsonAsync(scope.Describe(agent.NodeName, agent.Proxies()));
        }
    }

    private async ValueTask RunChecksAsync(ApiExchange exchange)
    {
        var id = exchange.Query.Get("service");
        if (await MayDrainAsync(exchange, id) && await _permissions.ResolveAsync(exchange) is { } permissions)
        {
            var failing = await agent.Agent.FreshChecks.ListFailingAsync(id, exchange.Aborted);
            IReadOnlyList<FailingCheck> disclosed = [.. failing.Select(it => Disclose(it, permissions))];
            await exchange.RespondWithJsonListAsync(disclosed);
        }
    }

    private async ValueTask<bool> MayDrainAsync(ApiExchange exchange, string id)
    {
        if (id.Length == 0)
        {
            return await _permissions.MayAsync(exchange, AclResource.Node, AclAccess.Write);
        }

        if (agent.Agent.Local.View.Service(id) is { } entry)
        {
            return await _permissions.MayAsync(exchange, AclResource.Service, AclAccess.Write, entry.Service.Service);
        }

        // Status 404 would look like an agent that lacks the endpoint.
        await exchange.RespondBadRequestAsync(
            "The agent has no service instance with this ID. GET /v1/agent/services lists the IDs on this node"
        );
        return false;
    }

    /// <summary>A check that is not critical yet still has the output of an earlier run.</summary>
    private FailingCheck Disclose(HealthCheck check, Authorizer permissions) =>
        _permissions.Reads(permissions, check.ServiceName)
            ? new() { CheckID = check.CheckID, Output = check.Status == HealthStatus.Critical ? check.Output : "" }
            : FailingCheck.Empty;
}
