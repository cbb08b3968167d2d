using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Operations;
using Praetor.Model.Versions;

namespace Praetor.Http.Operations;

/// <summary>
/// Serves <c>/v1/praetor/downgrade-check</c>, which lists the obstacles to a downgrade to Consul. Consul does not
/// have this endpoint.
/// </summary>
internal sealed class DowngradeEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/downgrade-check", Scope.Namespace, $"{Common.Read} consul", ReadAsync)
            {
                ConsulPaths = static _ => ["/v1/kv/", "/v1/config/", "/v1/catalog/service/"],
            },
        ];

    private ValueTask ReadAsync(ApiExchange exchange)
    {
        var release = exchange.Query.Get("consul");
        if (release.Length > 0 && FeatureLevel.ParseConsul(release) is null)
        {
            return exchange.RespondBadRequestAsync(
                "The parameter consul must be a Consul release from 1.16 on, such as 1.22.1"
            );
        }

        return Reads.ReadAsync(
            exchange,
            agent,
            VerificationMethods.DowngradeReport,
            datacenter => new DowngradeRequest { Datacenter = datacenter, ConsulRelease = release },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Obstacles ?? [])
        );
    }
}
