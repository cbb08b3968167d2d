using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Names;
using Praetor.Model.Catalog;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Peers;

/// <summary>
/// Renders the filter chains, clusters and routes through which peers reach exported services at a mesh gateway. TCP is
/// forwarded unchanged. For HTTP, the gateway terminates TLS, routes each request, and passes the client's identity to
/// the sidecar in a header.
/// </summary>
internal sealed class ExportEntrances(RenderContext context, Gateway gateway, ResourceSet resources)
{
    private TrustedPeers? _peers;

    /// <summary>The route configurations that the chains refer to.</summary>
    public List<string> Routes { get; } = [];

    /// <summary>One chain for each service. A service that cannot be rendered is left out.</summary>
    public List<FilterChain> Add(TrustRoots roots) =>
        [
            .. (context.Read(new ExportsQuery()) ?? [])
                .DistinctBy(it => NameCase.Lower(MeshNaming.ExportSni(it, roots.TrustDomain)))
                .Where(static it => !it.Name.Contains('*', StringComparison.Ordinal))
                .GroupBy(static it => it.Name, StringComparer.Ordinal)
                .Select(it =>
                    context.Attempt(
                        $"the exported service {GoQuote.Quote(it.Key)} is left out",
                        () => BuildChain(it.Key, [.. it], roots)
                    )
                )
                .OfType<FilterChain>(),
        ];

    private FilterChain? BuildChain(string service, List<ServiceKey> exports, TrustRoots roots)
    {
        var query = new ChainQuery(service);
        var clusters = new UpstreamClusters(
            new UpstreamTarget(service)
            {
                Chain = query,
                Limits = gateway.Limits,
                RenamedServices = context.RenamedServices,
            },
            gateway.Name,
            gateway.Style.FetchTimeout
        )
        {
            CertificateForm = gateway.Style.CertificateForm,
            IsExported = true,
            Place = gateway.Place,
        };
        if (new DerivedBackend(clusters).AddTo(resources, context) is not { } backend)
        {
            return null;
        }

        var chain = new FilterChain
        {
            FilterChainMatch = new FilterChainMatch
            {
                ServerNames = { exports.Select(it => MeshNaming.ExportSni(it, roots.TrustDomain)) },
            },
        };
        var statPrefix = $"mesh_gateway_local_peered.{backend.Chain.StatName()}";
        if (!Protocols.IsHttp(backend.Chain.Protocol))
        {
            chain.Filters.Add(gateway.Style.Tcp(context, statPrefix, backend.Cluster));
            return chain;
        }

        if (MeshIdentity.FindForMeshGateway(context, gateway.Style.CertificateForm) is not { } identity)
        {
            return null;
        }

        // Trust only the peers to which this service is exported, because any peer can send another peer's SNI.
        _peers ??= TrustedPeers.Read(context, new CallerBundlesQuery(gateway.Name, IsOfMeshGateway: true));
        var peers = new TrustedPeers([.. exports.Select(it => _peers.Find(it.Peer)).OfType<PeerBundle>()]);

        // This matches recorded Consul output, which has no ALPN protocol if only service-defaults sets the protocol.
        chain.TransportSocket = identity.Incoming(
            resources,
            gateway.HasHttpProtocol ? backend.Chain.Protocol : Protocols.Tcp,
            (service, peers)
        );
        chain.Filters.Add(BuildRouter(service, backend, statPrefix));
        context.Budget.Charge(chain.CalculateSize());
        return chain;
    }

    private Filter BuildRouter(string service, Backend backend, string statPrefix)
    {
        var routes = ChainRoutes.ForAllHosts(service, service, backend.Routes);
        routes.ValidateClusters = ChainRoutes.ValidatesClusters(context);
        resources.Add(routes);
        Routes.Add(service);

        // Replace the header, because the sidecar's intentions treat its first element as the client's identity.
        var manager = gateway.Style.Http(context, statPrefix, backend.Chain.Protocol, []);
        ListenerStyle.ForwardCaller(manager);
        manager.ForwardClientCertDetails = HttpConnectionManager.Types.ForwardClientCertDetails.SanitizeSet;
        return gateway.Style.WithRoutesNamed(manager, service);
    }
}
