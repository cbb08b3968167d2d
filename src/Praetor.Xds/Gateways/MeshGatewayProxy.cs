using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Names;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Renders the resources of a mesh gateway. The gateway routes each connection by the server name (SNI) in its TLS
/// handshake, either to a proxy in this datacenter or to a gateway of another datacenter. It terminates TLS only for
/// the HTTP services that are exported to peers.
/// </summary>
internal static class MeshGatewayProxy
{
    public static ResourceSet Render(RenderContext context, ProxyRegistration proxy)
    {
        var defaults = EntriesQuery.One<ServiceDefaults>(context, ConfigEntryKinds.ServiceDefaults, proxy.Identity);
        var gateway = Gateway.Create(context, proxy) with { Limits = defaults?.UpstreamConfig?.Defaults?.Limits };
        var resources = new ResourceSet(context.Budget) { SentWhenEmpty = [ResourceType.Cluster] };
        var domain = context.Require(new RootsQuery())?.TrustDomain;
        var servers = ServerRoutes.Create(context, proxy.Service);
        var known = context.Read(new DatacentersQuery()) ?? [];
        var keepalive = BuildKeepalive(new FreeSettings(proxy.Service.Proxy.Config, context));
        var others = (servers?.With(known) ?? known)
            .Where(it => it != context.AgentSettings.Datacenter)
            .Select(it => (Datacenter: it, Cluster: MeshNaming.DatacenterSni(it, domain ?? "")))
            .ToList();
        foreach (var (datacenter, name) in others)
        {
            var cluster = gateway.Reaching(
                context,
                new LoadAssignment(name, servers?.BuildGatewaysQuery(datacenter) ?? new MeshGatewaysQuery(datacenter)),
                resources
            );
            cluster.UpstreamConnectionOptions = keepalive;
            resources.Add(cluster);
        }

        servers?.AddClusters(gateway, keepalive, resources);
        AddServices(context, gateway, resources);
        var peers = PeerPassages.Add(context, gateway, resources, keepalive);
        foreach (var address in BindAddress.ReadAll(context, proxy.Service))
        {
            resources.Add(
                peers.AddTo(BuildListener(context, gateway.Style, address, others, servers), address),
                peers.Routes
            );
        }

        return resources;
    }

    /// <summary>
    /// The subset <c>a</c> of the service <c>b</c> has the same SNI as the service <c>a.b</c>. Services with more dots
    /// are added first, so <c>a.b</c> keeps the SNI.
    /// </summary>
    private static void AddServices(RenderContext context, Gateway gateway, ResourceSet resources)
    {
        var services = (context.Read(new ServiceNamesQuery()) ?? []).Select(it =>
            (Service: it, Clusters: context.Read(new PassedService(gateway, it)))
        );
        foreach (
            var (service, clusters) in services.OrderByDescending(static it => it.Service.Count(static c => c == '.'))
        )
        {
            if (
                clusters?[ResourceType.Cluster].Keys.FirstOrDefault(resources[ResourceType.Cluster].ContainsKey) is
                { } name
            )
            {
                context.Note(ServerNames.TakenNote(service, name));
            }

            resources.Add(clusters);
        }
    }

    private static Listener BuildListener(
        RenderContext context,
        ListenerStyle style,
        BindAddress address,
        List<(string Datacenter, string Cluster)> others,
        ServerRoutes? servers
    )
    {
        var listener = style.NewListener(
            context,
            address.Name,
            Basics.CreateAddress(address.Host, address.Port),
            TrafficDirection.Unspecified
        );
        listener.FilterChains.Add(
            others.Select(it => new FilterChain
            {
                FilterChainMatch = new FilterChainMatch { ServerNames = { $"*.{it.Cluster}" } },
                Filters = { style.Tcp(context, $"mesh_gateway_remote.{address.Name}.{it.Datacenter}", it.Cluster) },
            })
        );
        listener.FilterChains.Add(servers?.Chains(style, address.Name) ?? []);
        listener.FilterChains.Add(ServerNames.ToClusterOfName(context, style, $"mesh_gateway_local.{address.Name}"));
        listener.ListenerFilters.Add(ListenerStyle.TlsInspector());
        return listener;
    }

    /// <summary>
    /// Returns the TCP keepalive options for connections to other datacenters, or null if the settings do not enable
    /// them. Times are in seconds.
    /// </summary>
    private static UpstreamConnectionOptions? BuildKeepalive(FreeSettings settings)
    {
        return !settings.Flag("envoy_gateway_remote_tcp_enable_keepalive")
            ? null
            : new UpstreamConnectionOptions
            {
                TcpKeepalive = new TcpKeepalive
                {
                    KeepaliveTime = Setting("time"),
                    KeepaliveInterval = Setting("interval"),
                    KeepaliveProbes = Setting("probes"),
                },
            };

        uint? Setting(string name) =>
            settings.Number($"envoy_gateway_remote_tcp_keepalive_{name}") is > 0 and var value ? (uint)value : null;
    }

    /// <summary>
    /// Renders the clusters of a service and of its subsets. There are none while the service has no instance in the
    /// mesh.
    /// </summary>
    private sealed record PassedService(Gateway Gateway, string Service) : DerivedResources
    {
        public override string Subject => $"the service {GoQuote.Quote(Service)}";

        public override long TextLength => Gateway.Style.TextLength;

        public override bool IsCommon => true;

        protected override ResourceSet? Render(RenderContext context)
        {
            var resources = new ResourceSet(context.Budget);
            if (Service.Contains(ChainNames.ExportedPrefix, StringComparison.Ordinal))
            {
                context.Note(
                    $"{Subject} is left out, because its name contains \"{ChainNames.ExportedPrefix}\". "
                        + "That text is reserved for the Envoy clusters of exported services"
                );
                return resources;
            }

            var all = new MeshInstancesQuery(Service, "", "");
            if (
                context.Read(new InstanceSurvey(new LoadAssignment(Service, all))) is not { HasAny: true }
                || context.Require(new RootsQuery()) is not { } roots
            )
            {
                return resources;
            }

            var resolver =
                EntriesQuery.One<ServiceResolver>(context, ConfigEntryKinds.ServiceResolver, Service)
                ?? ServiceResolver.Empty;

            // The gateway does not see HTTP requests, so it has nothing to hash.
            var balancer = resolver.LoadBalancer?.IsHashBased() == true ? null : resolver.LoadBalancer;
            foreach (var (name, subset) in ServerNames.ForService(Service, resolver, context.AgentSettings, roots))
            {
                var instances = new LoadAssignment(name, all with { Filter = subset.Filter })
                {
                    OnlyPassing = subset.OnlyPassing,
                    MayBeEmpty = true,
                };
                resources.Add(Gateway.For(resolver).Discovered(instances, resources).Balanced(context, balancer));
            }

            return resources;
        }
    }
}
