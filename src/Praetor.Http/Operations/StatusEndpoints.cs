using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Operations;

namespace Praetor.Http.Operations;

/// <summary>Serves the leader and the Raft peers at <c>/v1/status/</c>. It needs no permissions.</summary>
internal sealed class StatusEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/status/leader", Scope.Global, "dc", LeaderAsync) { Admission = Admission.Probe },
            new("GET /v1/status/peers", Scope.Global, "dc", PeersAsync) { Admission = Admission.Probe },
        ];

    private ValueTask LeaderAsync(ApiExchange exchange) =>
        Reads.ReadDirectAsync(
            exchange,
            agent,
            StatusMethods.Leader,
            static (it, reply) =>
                it.RespondWithJsonAsync(reply, static (json, address) => json.WriteStringValue(address))
        );

    private ValueTask PeersAsync(ApiExchange exchange) =>
        Reads.ReadDirectAsync(
            exchange,
            agent,
            StatusMethods.Peers,
            static (it, reply) =>
                it.RespondWithJsonListAsync(reply, static (json, address) => json.WriteStringValue(address))
        );
}
