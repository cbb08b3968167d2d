using Praetor.Acl.Authorizer;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;

namespace Praetor.Http.Agent;

/// <summary>The proxies of this agent, and how each stands with its configuration: <c>/v1/praetor/proxies</c>, which Consul does not have.</summary>
internal sealed class ProxyEndpoints(ApiAgent agent)
{
    private readonly AgentRights _rights = new(agent);

    public IEnumerable<Route> Routes => [new Route("/v1/praetor/proxies", ["GET"], ListAsync)];

    private async ValueTask ListAsync(ApiExchange exchange)
    {
        if (
            !await _rights.MayAsync(exchange, AclResource.Agent, AclAccess.Read)
            || await _rights.ResolveAsync(exchange) is not { } rights
        )
        {
            return;
        }

        await exchange.AnswerJsonListAsync(
            agent.Proxies().Where(it => rights.CanReadProxy(it, agent.NodeName)).ToList()
        );
    }
}
