using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Operations;

namespace Praetor.Http.Operations;

/// <summary>How many services and nodes there are: <c>/v1/operator/usage</c>.</summary>
internal sealed class UsageEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [new("GET /v1/operator/usage", Scope.Namespace, $"{Common.Blocking} global", UsageAsync)];

    private ValueTask UsageAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            OperatorMethods.Usage,
            datacenter => new UsageRequest { Datacenter = datacenter, IsGlobal = exchange.Query.Has("global") },
            MetaHeaders.SetWithConsistency,
            static (it, reply) => it.RespondWithJsonAsync(reply)
        );
}
