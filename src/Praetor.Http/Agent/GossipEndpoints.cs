using Praetor.Acl.Authorizer;
using Praetor.Agent.Membership;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;

namespace Praetor.Http.Agent;

/// <summary>
/// Serves <c>/v1/praetor/gossip</c>, which lists the suspect members of the LAN pool. The ordinary member list shows
/// them as alive.
/// </summary>
internal sealed class GossipEndpoints(ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/gossip", Scope.Namespace, "", SuspectsAsync)
            {
                ConsulPaths = static _ => ["/v1/agent/members"],
            },
        ];

    private async ValueTask SuspectsAsync(ApiExchange exchange)
    {
        if (
            !await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Read)
            || await _permissions.ResolveAsync(exchange) is not { } permissions
        )
        {
            return;
        }

        var pool = agent.Agent.Pools.Lan.View;
        var json = exchange.BeginJson();
        json.WriteStartObject();
        json.WriteNumber("HealthScore", pool.Numbers.HealthScore);
        json.WriteStartArray("Suspects");
        foreach (var name in pool.Suspects)
        {
            if (permissions.CanReadNode(name) && pool.Find(name) is { } member)
            {
                json.WriteStartObject();
                json.WriteString("Name", name);
                json.WriteString("Address", Member.From(member).Address);
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
        json.WriteEndObject();
        await exchange.EndJsonAsync(json);
    }
}
