using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Http.Operations;

/// <summary>
/// Serves <c>/v1/praetor/downgrade-check</c>, which lists the obstacles to a downgrade to Consul 1.16. Consul does not
/// have this endpoint.
/// </summary>
internal sealed class DowngradeEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new Route("/v1/praetor/downgrade-check", ["GET"], ReadAsync)
            {
                ConsulPaths = static _ => ["/v1/kv/", "/v1/config/", "/v1/catalog/service/"],
            },
        ];

    private ValueTask ReadAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            VerificationMethods.DowngradeReport,
            static datacenter => new DCSpecificRequest { Datacenter = datacenter },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Obstacles ?? [])
        );
}
