using Praetor.Agent.Diagnosis;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;

namespace Praetor.Http.Diagnosis;

/// <summary>What is wrong with the services, nodes and calls of a datacenter: <c>/v1/praetor/findings</c>.</summary>
internal sealed class FindingEndpoints(ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/findings", Scope.Namespace, "dc stale", ListAsync)
            {
                ConsulPaths = static _ => ["/v1/health/state/"],
            },
            new("PUT /v1/praetor/findings/dismiss", Scope.Namespace, "dc id", DismissAsync),
        ];

    private async ValueTask ListAsync(ApiExchange exchange)
    {
        if (await _permissions.ResolveAsync(exchange) is not { } permissions)
        {
            return;
        }

        var request = new DCSpecificRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            AllowStale = exchange.Query.IsOn("stale"),
        };
        var result = await FindingSurvey.RunAsync(agent.Agent, request, permissions, exchange.Aborted);
        await (
            result.TryGet(out var findings, out var error)
                ? exchange.RespondWithJsonListAsync(findings)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private async ValueTask DismissAsync(ApiExchange exchange)
    {
        var request = new DismissRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            ID = exchange.Query.Get("id"),
        };
        if (
            request.ID.Split('/', 2)
            is not [FindingKinds.ServiceLost or FindingKinds.ServerLost or FindingKinds.NodeLeft, not ""]
        )
        {
            await exchange.RespondBadRequestAsync(
                "The parameter id must be service-lost/SERVICE, server-lost/NODE or node-left/NODE"
            );
            return;
        }

        var result = await agent.Server.CallAsync(FindingMethods.Dismiss, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }
}
