using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Names;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Authorization;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;
using Filter = Envoy.Config.Listener.V3.Filter;

namespace Praetor.Xds.Gateways;

/// <summary>One server name under which a terminating gateway accepts connections for a service.</summary>
/// <param name="Name">The SNI, which is also the name of the cluster and the routes.</param>
/// <param name="Chain">
/// The filter chain that terminates mTLS, enforces intentions and forwards to the cluster. It is shared and must not be
/// changed.
/// </param>
/// <param name="Resources">The cluster, with its load assignment and routes.</param>
internal sealed record Entrance(string Name, FilterChain Chain, ResourceSet Resources);

/// <summary>
/// Renders the filter chains and clusters for a linked service, its subsets and its destination addresses.
/// </summary>
/// <remarks>
/// The node does not wait for data that the token may not read, because that would block all other services. It also
/// never fails, because a node that is too large keeps its last value. The service's owner could then keep old
/// intentions in force by writing a large resolver.
/// </remarks>
internal sealed record LinkEntrances(Gateway Gateway, GatewayService Link) : Derived<IReadOnlyList<Entrance>>
{
    public override string Subject => $"the linked service {GoQuote.Quote(Service)}";

    public override long TextLength => Gateway.Style.TextLength;

    private string Service => Link.Service.Name;

    protected override IReadOnlyList<Entrance>? Render(RenderContext context)
    {
        var entrances = new List<Entrance>();
        try
        {
            foreach (var entrance in Entrances(context))
            {
                entrances.Add(entrance);
            }
        }
        catch (RenderException fault)
        {
            context.Note($"{Subject} is left out, in whole or in part: {fault.Message}");
        }

        return entrances;
    }

    private IEnumerable<Entrance> Entrances(RenderContext context)
    {
        var (roots, mesh) = (context.Require(new RootsQuery()), MeshIdentity.FindMesh(context));
        var (leaf, intentions) = (
            context.Read(new ServiceLeafQuery(Service)),
            context.Read(new IntentionsQuery(Service))
        );
        var defaults = EntriesQuery.One<ServiceDefaults>(context, ConfigEntryKinds.ServiceDefaults, Service);
        var resolver =
            EntriesQuery.One<ServiceResolver>(context, ConfigEntryKinds.ServiceResolver, Service)
            ?? ServiceResolver.Empty;
        var protocol = ResolveProtocol(context, defaults);
        var peers = TrustedPeers.Read(context, new CallerBundlesQuery(Service));
        if (roots is null || mesh is null || leaf is null || intentions is null)
        {
            yield break;
        }

        var identity = new MeshIdentity(
            LeafSecret.ForService(Service),
            leaf,
            roots,
            mesh,
            Gateway.Style.CertificateForm
        );
        var gateway = Gateway.For(resolver);
        var names =
            Link.ServiceKind == "destination"
                ? []
                : ServerNames.ForService(Service, resolver, context.AgentSettings, roots);
        foreach (var (name, subset) in names)
        {
            var resources = new ResourceSet(context.Budget);
            var query = new MeshInstancesQuery(Service, "", subset.Filter) { IsBehindGateway = true };
            var instances = new LoadAssignment(name, query) { OnlyPassing = subset.OnlyPassing };
            var route = ChainRoutes.ToCluster(name);
            route.Route_.AutoHostRewrite = Link.AutoHostRewrite ?? true;
            route.Route_.Timeout = ChainRoutes.ToTimeout(resolver.RequestTimeout);
            route.Route_.HashPolicy.Add(ChainRoutes.BuildHashPolicies(resolver.LoadBalancer));
            yield return BuildEntrance(
                gateway.Reaching(context, instances, resources).Balanced(context, resolver.LoadBalancer),
                route,
                resources
            );
        }

        foreach (var address in defaults?.Destination?.Addresses ?? [])
        {
            var name = MeshNaming.DestinationSni(Service, address, context.AgentSettings.Datacenter, roots.TrustDomain);
            var endpoint = new LbEndpoint
            {
                Endpoint = new() { Address = Basics.CreateAddress(address, defaults?.Destination?.Port ?? 0) },
            };
            yield return BuildEntrance(
                gateway.BuildEndpointCluster(name, endpoint),
                ChainRoutes.ToCluster(name),
                new ResourceSet(context.Budget)
            );
        }

        Entrance BuildEntrance(Cluster cluster, Route route, ResourceSet resources)
        {
            cluster.TransportSocket = TlsToService();
            resources.Add(cluster.Speaking(protocol));
            var chain = new FilterChain
            {
                FilterChainMatch = new FilterChainMatch
                {
                    ServerNames = { ListNames(cluster.Name, context.AgentSettings, peers, roots) },
                },
                Filters = { BuildFilters(context, protocol, (identity.Mesh, peers, defaults), route, resources) },
                TransportSocket = identity.Incoming(resources, Protocols.Tcp, (Service, peers)),
            };
            context.Budget.Charge(chain.CalculateSize());
            return new Entrance(cluster.Name, chain, resources);
        }
    }

    /// <summary>
    /// A mesh gateway forwards a peer's TCP connection with its original SNI, so the service's main entrance also
    /// matches those names.
    /// </summary>
    private IEnumerable<string> ListNames(
        string cluster,
        AgentSettings agentSettings,
        TrustedPeers peers,
        TrustRoots roots
    ) =>
        peers
            .All.Where(_ => cluster == ServerNames.ForService(Service, agentSettings, roots))
            .Select(it => MeshNaming.ExportSni(new ServiceKey(Service, it.Peer), roots.TrustDomain))
            .Prepend(cluster);

    /// <summary>Determines the protocol that a sidecar of the service would use.</summary>
    private static string ResolveProtocol(RenderContext context, ServiceDefaults? defaults)
    {
        var global = EntriesQuery.One<ProxyDefaults>(context, ConfigEntryKinds.ProxyDefaults, "global");
        return NameCase.Lower(
            defaults is { Protocol.Length: > 0 }
                ? defaults.Protocol
                : new FreeSettings(global?.Config, context).Text("protocol")
        );
    }

    private Filter[] BuildFilters(
        RenderContext context,
        string protocol,
        (MeshConfig Mesh, TrustedPeers Peers, ServiceDefaults? Defaults) rules,
        Route route,
        ResourceSet resources
    )
    {
        var (mesh, peers, defaults) = rules;
        var (name, statPrefix) = (
            route.Route_.Cluster,
            $"upstream.{MeshNaming.ServiceStatistics(Service, context.AgentSettings.Datacenter)}"
        );
        if (!Protocols.IsHttp(protocol))
        {
            return
            [
                Known(context.Read(new ConnectionIntentions(Service, peers))),
                Gateway.Style.Tcp(context, statPrefix, name),
            ];
        }

        var manager = Gateway.Style.Http(
            context,
            statPrefix,
            protocol,
            Known(context.Read(new RequestIntentions(Service, peers)))
        );
        if (defaults?.MaxRequestHeadersKB is > 0 and <= ListenerStyle.HeadersKiBMax and var headersMax)
        {
            manager.MaxRequestHeadersKb = headersMax;
        }

        ListenerStyle.Normalize(manager, mesh);
        if (mesh.Http?.SanitizeXForwardedClientCert != true)
        {
            ListenerStyle.ForwardCaller(manager);
        }

        var routes = ChainRoutes.ForAllHosts(name, name, [route]);
        routes.ValidateClusters = ChainRoutes.ValidatesClusters(context);
        CallerPatterns.KeepHeader(manager, routes, peers);
        resources.Add(routes);
        return [Gateway.Style.WithRoutesNamed(manager, name)];

        static T Known<T>(T? intentions)
            where T : class => intentions ?? throw new RenderException("its intentions are not known");
    }

    /// <summary>
    /// Configures TLS from the gateway to the linked service. Returns null without a <c>CAFile</c>. The name in the
    /// service's certificate is checked only if the link has an <c>SNI</c>.
    /// </summary>
    private TransportSocket? TlsToService()
    {
        if (Link.CAFile.Length == 0)
        {
            return null;
        }

        var common = new CommonTlsContext
        {
            TlsParams = new TlsParameters(),
            ValidationContext = new CertificateValidationContext
            {
                TrustedCa = new DataSource { Filename = Link.CAFile },
            },
        };
        if (Link.CertFile.Length > 0)
        {
            common.TlsCertificates.Add(MeshIdentity.BuildFileCertificate((Link.CertFile, Link.KeyFile)));
        }

        if (Link.Sni.Length > 0)
        {
            common.ValidationContext.MatchSubjectAltNames.Add(new StringMatcher { Exact = Link.Sni });
        }

        return MeshIdentity.CreateSocket(new UpstreamTlsContext { CommonTlsContext = common, Sni = Link.Sni });
    }
}
