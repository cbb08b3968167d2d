using Praetor.Acl.Authorizer;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Http.Diagnosis;

/// <summary>
/// Serves <c>/v1/praetor/load</c>, which returns the last hour's load samples of this agent or the leader, and the
/// clients that cause the load.
/// </summary>
internal sealed class LoadEndpoints(ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/load/agent", Scope.Namespace, "", OwnAsync)
            {
                ConsulPaths = static _ => ["/v1/agent/metrics"],
            },
            new("GET /v1/praetor/load/leader", Scope.Namespace, "dc", LeaderAsync)
            {
                ConsulPaths = static _ => ["/v1/agent/metrics"],
            },
            new("GET /v1/praetor/load/clients", Scope.Namespace, "", ClientsAsync)
            {
                ConsulPaths = static _ => ["/v1/agent/metrics"],
            },
        ];

    private async ValueTask OwnAsync(ApiExchange exchange)
    {
        if (await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Read))
        {
            await exchange.RespondWithJsonAsync(agent.Agent.Telemetry.CopyLoad(agent.Agent.Config.Node));
        }
    }

    private async ValueTask ClientsAsync(ApiExchange exchange)
    {
        if (await _permissions.MayAsync(exchange, AclResource.Operator, AclAccess.Read, ""))
        {
            await exchange.RespondWithJsonListAsync(await agent.Process.ClientsAsync(exchange.Token, exchange.Aborted));
        }
    }

    private async ValueTask LeaderAsync(ApiExchange exchange)
    {
        var request = new DCSpecificRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
        };
        var result = await agent.Server.CallAsync(StatusMethods.Load, request, exchange.Aborted);
        await (
            result.TryGet(out var load, out var error)
                ? exchange.RespondWithJsonAsync(load)
                : exchange.RespondWithErrorAsync(error)
        );
    }
}
