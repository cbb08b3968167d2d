using Praetor.Acl.Authorizer;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;

namespace Praetor.Http.Agent;

/// <summary>
/// Serves <c>/v1/praetor/proxies</c>, which lists this agent's proxies and the status of their configuration. Consul
/// does not have this endpoint.
/// </summary>
internal sealed class ProxyEndpoints(ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/proxies", Scope.Namespace, "", ListAsync)
            {
                ConsulPaths = static _ => ["/v1/agent/services"],
            },
        ];

    private async ValueTask ListAsync(ApiExchange exchange)
    {
        if (
            !await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Read)
            || await _permissions.ResolveAsync(exchange) is not { } permissions
        )
        {
            return;
        }

        await exchange.RespondWithJsonListAsync(
            agent.Proxies().Where(it => permissions.CanReadProxy(it, agent.NodeName)).ToList()
        );
    }
}
