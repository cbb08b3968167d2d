using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Http.Operations;

/// <summary>Serves the leader and the Raft peers at <c>/v1/status/</c>. It needs no permissions.</summary>
internal sealed class StatusEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new Route("/v1/status/leader", ["GET"], LeaderAsync) { Admission = Admission.Probe },
            new Route("/v1/status/peers", ["GET"], PeersAsync) { Admission = Admission.Probe },
        ];

    private async ValueTask LeaderAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var request = options.ApplyTo(new DCSpecificRequest { Datacenter = options.Datacenter });
        var result = await agent.Server.CallAsync(StatusMethods.Leader, request, exchange.Aborted);
        await (
            result.TryGet(out var leader, out var error)
                ? exchange.RespondWithJsonAsync(leader, static (json, address) => json.WriteStringValue(address))
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private async ValueTask PeersAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var request = options.ApplyTo(new DCSpecificRequest { Datacenter = options.Datacenter });
        var result = await agent.Server.CallAsync(StatusMethods.Peers, request, exchange.Aborted);
        await (
            result.TryGet(out var addresses, out var error)
                ? exchange.RespondWithJsonListAsync(addresses, static (json, address) => json.WriteStringValue(address))
                : exchange.RespondWithErrorAsync(error)
        );
    }
}
