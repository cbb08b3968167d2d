using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Http.Operations;

/// <summary>Compares the state of all servers: <c>/v1/praetor/state-hash</c>, which Consul does not have.</summary>
internal sealed class StateHashEndpoints(ApiAgent agent)
{
    // It writes an entry to the log, so it is no GET.
    public IEnumerable<Route> Routes => [new("PUT /v1/praetor/state-hash", Scope.Namespace, "dc", CompareAsync)];

    private async ValueTask CompareAsync(ApiExchange exchange)
    {
        var request = new DCSpecificRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
        };
        var result = await agent.Server.CallAsync(VerificationMethods.CompareStates, request, exchange.Aborted);
        await (
            result.TryGet(out var comparison, out var error)
                ? exchange.RespondWithJsonAsync(comparison)
                : exchange.RespondWithErrorAsync(error)
        );
    }
}
