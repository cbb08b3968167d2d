using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Peerings;

namespace Praetor.Http.Mesh;

/// <summary>The services that peers export to this cluster: <c>/v1/imported-services</c>.</summary>
internal sealed class ImportedServicesEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes => [new("GET /v1/imported-services", Scope.Namespace, Common.Blocking, ReadAsync)];

    /// <summary>Calls a method that Consul 1.16 has too, so that the endpoint works with its servers.</summary>
    private ValueTask ReadAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            CatalogMethods.ServiceDump,
            static datacenter => new ServiceDumpRequest
            {
                Datacenter = datacenter,
                Filter = "Service.PeerName != \"\" and Service.Kind == \"\"",
            },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(ListNames(reply)),
            marksErrors: false
        );

    private static List<ImportedServiceName> ListNames(ServiceDump dump) =>
        [
            .. (dump.ImportedNodes ?? [])
                .Select(static it => it.Service)
                .OfType<NodeService>()
                .Select(static it => new ImportedServiceName { Service = it.Service, SourcePeer = it.PeerName })
                .Distinct()
                .OrderBy(static it => it.Service, StringComparer.Ordinal)
                .ThenBy(static it => it.SourcePeer, StringComparer.Ordinal),
        ];
}
