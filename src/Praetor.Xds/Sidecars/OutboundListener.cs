using System.Globalization;
using System.Net;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Listener.OriginalDst.V3;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Names;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// Renders the outbound listener of a transparent proxy, and its clusters. All outgoing traffic is redirected to this
/// listener. The listener has a filter chain for each service that intentions allow, and selects the chain by the
/// original destination address.
/// </summary>
/// <remarks>
/// Envoy rejects a listener in which two chains match the same address, and any service may claim addresses in its
/// registration. Each address therefore goes to the first service that claims it, and the virtual IPs from the servers
/// are claimed first.
/// </remarks>
internal sealed class OutboundListener(
    RenderContext context,
    ProxyRegistration proxy,
    ListenerStyle style,
    ResourceSet resources
)
{
    private const string Name = "outbound_listener";
    private const int PortDefault = 15001;
    private const string Passthrough = "original-destination";

    private readonly ConnectProxyConfig _config = proxy.Service.Proxy;
    private readonly List<FilterChain> _chains = [];
    private readonly List<string> _routes = [];
    private readonly HashSet<(string Address, int Port)> _claimed = [];

    public static ListenerFilter OriginalDestination() =>
        ListenerStyle.BuildListenerFilter("envoy.filters.listener.original_dst", new OriginalDst());

    public static int GetPort(ConnectProxyConfig proxy) =>
        proxy.TransparentProxy.OutboundListenerPort is not 0 and var port ? port : PortDefault;

    public static IEnumerable<string> ListNames(ConnectProxyConfig proxy, AgentSettings agent) =>
        ListAddresses(proxy, agent).Select(static it => ListenerStyle.FormatName(Name, it));

    public void Add()
    {
        var services = context.Read(new AllowedUpstreamsQuery(proxy.Identity, AreDestinations: false)) ?? [];
        var destinations = context.Read(new AllowedUpstreamsQuery(proxy.Identity, AreDestinations: true)) ?? [];
        var mesh = MeshIdentity.FindMesh(context);
        var reached = Reach(services);
        AddImports();
        AddServices(reached);
        AddExplicitUpstreams(services);
        AddDestinations(destinations);

        FilterChain? passthrough = null;
        if (mesh?.TransparentProxy.MeshDestinationsOnly == false)
        {
            resources.Add(Clusters.ForOriginalDestination(Passthrough, default));
            passthrough = new FilterChain { Filters = { style.Tcp(context, $"upstream.{Passthrough}", Passthrough) } };
        }

        if (_chains.Count > 0 || passthrough is not null)
        {
            foreach (var address in ListAddresses(_config, context.AgentSettings))
            {
                resources.Add(BuildListener(address, passthrough), _routes);
            }
        }
    }

    private static IEnumerable<Address> ListAddresses(ConnectProxyConfig proxy, AgentSettings agent) =>
        agent.LoopbackHosts.Select(host => Basics.CreateAddress(host, GetPort(proxy)));

    private Listener BuildListener(Address address, FilterChain? passthrough)
    {
        var listener = style.NewListener(context, Name, address, TrafficDirection.Outbound);
        listener.DefaultFilterChain = passthrough;
        listener.FilterChains.Add(
            _chains.OrderBy(static it => GetSortKey(it.FilterChainMatch), StringComparer.Ordinal)
        );
        listener.ListenerFilters.Add(OriginalDestination());
        if (_chains.Exists(static it => it.FilterChainMatch.ServerNames.Count > 0))
        {
            listener.ListenerFilters.Add(ListenerStyle.TlsInspector());
        }

        return listener;
    }

    /// <summary>Adds the clusters of services, and claims the virtual IPs that the servers have given them.</summary>
    private List<Reached> Reach(IReadOnlyList<string> names)
    {
        var configured = (_config.Upstreams ?? [])
            .Where(static it => it is { DestinationType: "" or "service", Datacenter: "", DestinationPeer: "" })
            .ToLookup(static it => it.DestinationName, StringComparer.Ordinal);
        var found = new List<Reached>();

        // Skip the explicit upstreams of the registration, which have their own listeners.
        foreach (var name in names.Where(name => configured[name].All(static it => it.CentrallyConfigured)))
        {
            var upstream = configured[name].Concat(configured["*"]).FirstOrDefault(Upstream.Empty) with
            {
                DestinationName = name,
            };
            var target = UpstreamTarget.Create(context, upstream, _config.MeshGateway);
            var clusters = context.Read(
                new UpstreamClusters(target, proxy.Identity, style.FetchTimeout)
                {
                    CertificateForm = style.CertificateForm,
                    Place = proxy.Place,
                }
            );
            var filter = context.Read(new UpstreamFilter(target, style));
            var query = target.Chain!; // A local service always has a chain query.
            var targets = context.Read(new DirectTargets(query, proxy.Identity, style.CertificateForm)) ?? [];

            // A service keeps its own addresses wherever its chain leads, so they come from all of its instances.
            var own = context.Read(new ClaimedAddresses(new MeshInstancesQuery(name, Datacenter: "", Filter: "")));

            // Read the chain only after the filter has been rendered from it. A proxy can continue without a late
            // derived node, but not without a late query.
            var chain = filter is null ? null : context.Read(query);
            if (clusters is not null && filter is not null && chain is not null)
            {
                resources.Add(clusters);
                found.Add(
                    new(
                        targets,
                        own?.Virtual ?? [],
                        filter,
                        ClaimVirtual([.. chain.AutoVirtualIPs ?? [], .. chain.ManualVirtualIPs ?? []])
                    )
                );
            }
        }

        return found;
    }

    /// <summary>Every imported service is an upstream, because its intentions are stored in the peer.</summary>
    private void AddImports()
    {
        var configured = (_config.Upstreams ?? [])
            .Where(static it => it.DestinationType is "" or "service")
            .ToLookup(static it => new ServiceKey(it.DestinationName, it.DestinationPeer));
        foreach (var import in context.Read(new ImportsQuery()) ?? [])
        {
            if (configured[import].Any(static it => !it.CentrallyConfigured))
            {
                continue;
            }

            var upstream = configured[import]
                .Concat(configured[ServiceKey.Local("*")])
                .FirstOrDefault(Upstream.Empty) with
            {
                DestinationName = import.Name,
                DestinationPeer = import.Peer,
            };

            // Ignore the protocol override, because the peer reports its service's protocol.
            var target = UpstreamTarget.Create(context, upstream, _config.MeshGateway) with
            {
                Protocol = "",
            };
            var clusters = context.Read(
                new UpstreamClusters(target, proxy.Identity, style.FetchTimeout)
                {
                    CertificateForm = style.CertificateForm,
                }
            );
            var filter = context.Read(new UpstreamFilter(target, style));
            var claims = context.Read(new ClaimedAddresses(new ImportedInstancesQuery(import)));
            if (clusters is not null && filter is not null)
            {
                resources.Add(clusters);
                if (ClaimVirtual(claims?.Virtual ?? []) is { Count: > 0 } addresses)
                {
                    AddChain(CreateMatch(addresses), filter.Filter);
                }
            }
        }
    }

    private void AddServices(List<Reached> found)
    {
        foreach (var (targets, tagged, filter, addresses) in found)
        {
            addresses.AddRange(ClaimVirtual(tagged));
            AddDirect(targets);

            if (addresses.Count > 0)
            {
                AddChain(CreateMatch(addresses), filter.Filter);
                resources.Add(filter.Routes);
                _routes.AddRange(filter.RouteNames);
            }
        }
    }

    /// <summary>
    /// An explicit upstream has its own listener, but its instances may still be dialed directly. As in Consul, this applies only
    /// to the services that intentions allow.
    /// </summary>
    private void AddExplicitUpstreams(IReadOnlyList<string> allowed)
    {
        var names = allowed.ToHashSet(StringComparer.Ordinal);
        foreach (
            var upstream in (_config.Upstreams ?? []).Where(it =>
                !it.CentrallyConfigured && names.Contains(it.DestinationName)
            )
        )
        {
            if (UpstreamTarget.Create(context, upstream, _config.MeshGateway).Chain is { } query)
            {
                AddDirect(context.Read(new DirectTargets(query, proxy.Identity, style.CertificateForm)) ?? []);
            }
        }
    }

    /// <summary>Adds the filter chains that forward directly dialed connections to their instance over mTLS.</summary>
    private void AddDirect(IReadOnlyList<DirectTarget> targets)
    {
        foreach (var (service, direct, cluster) in targets)
        {
            if (Claim(direct) is { Count: > 0 } addresses)
            {
                var statPrefix = $"upstream.{MeshNaming.ServiceStatistics(service, context.AgentSettings.Datacenter)}";
                resources.Add(cluster);
                AddChain(
                    CreateMatch(addresses),
                    style.Tcp(context, statPrefix, cluster[ResourceType.Cluster].Keys.Single())
                );
            }
        }
    }

    /// <summary>
    /// TCP destinations are matched by address or SNI. HTTP destinations are matched by port, and then by each
    /// request's host.
    /// </summary>
    private void AddDestinations(IReadOnlyList<string> names)
    {
        var byPort = new SortedDictionary<int, (string Protocol, RouteConfiguration Routes)>();
        foreach (var name in names)
        {
            if (
                context.Read(new Destination(name, proxy.Identity, style.FetchTimeout, style.CertificateForm))
                is not { } destination
            )
            {
                continue;
            }

            resources.Add(destination.Clusters);
            foreach (
                var (address, cluster) in destination.Addresses.Where(it =>
                    _claimed.Add((Basics.ParseIP(it.Address)?.ToString() ?? it.Address, destination.Port))
                )
            )
            {
                if (Protocols.IsHttp(destination.Protocol))
                {
                    var routes = string.Create(CultureInfo.InvariantCulture, $"destination.{destination.Port}.~http");
                    byPort.TryAdd(
                        destination.Port,
                        (
                            destination.Protocol,
                            new RouteConfiguration
                            {
                                Name = routes,
                                ValidateClusters = ChainRoutes.ValidatesClusters(context),
                            }
                        )
                    );
                    byPort[destination.Port]
                        .Routes.VirtualHosts.Add(Destination.CreateHost(address, destination.Port, cluster));
                    continue;
                }

                var match = Basics.ParseIP(address) is { } ip
                    ? CreateMatch([ip])
                    : new FilterChainMatch { ServerNames = { address } };
                match.DestinationPort = (uint)destination.Port;
                AddChain(match, style.Tcp(context, $"upstream.{cluster}", cluster));
            }
        }

        foreach (var (port, (protocol, routes)) in byPort)
        {
            resources.Add(routes);
            _routes.Add(routes.Name);
            AddChain(
                new FilterChainMatch { DestinationPort = (uint)port },
                style.WithRoutesNamed(style.Http(context, $"upstream.{routes.Name}", protocol, []), routes.Name)
            );
        }
    }

    /// <summary>On an IPv6 node, DNS returns both forms of a virtual IP, whichever form the servers have sent.</summary>
    private List<IPAddress> ClaimVirtual(IReadOnlyList<string> addresses) =>
        Claim(
            addresses.SelectMany<string, string>(it =>
                context.AgentSettings.IsIPv6Node && VirtualIPForms.Parse(it) is { } forms
                    ? [forms.IPv4.ToString(), forms.IPv6.ToString()]
                    : [it]
            )
        );

    private List<IPAddress> Claim(IEnumerable<string> addresses) =>
        [
            .. addresses
                .Select(Basics.ParseIP)
                .OfType<IPAddress>()
                .Where(address => _claimed.Add((address.ToString(), 0))),
        ];

    private void AddChain(FilterChainMatch match, Filter filter)
    {
        _chains.Add(new FilterChain { FilterChainMatch = match, Filters = { filter } });
        context.Budget.Charge(match.CalculateSize());
    }

    private static FilterChainMatch CreateMatch(List<IPAddress> addresses) =>
        new()
        {
            PrefixRanges =
            {
                addresses.Select(Basics.CreateHostRange).OrderBy(static it => it.AddressPrefix, StringComparer.Ordinal),
            },
        };

    private static string GetSortKey(FilterChainMatch match) =>
        match.PrefixRanges.FirstOrDefault()?.AddressPrefix ?? match.ServerNames.FirstOrDefault("");

    /// <summary>
    /// A service whose clusters the proxy has. <c>Tagged</c> has the virtual IPs in the registrations of its instances, and
    /// <c>Addresses</c> has those that it has claimed so far.
    /// </summary>
    private sealed record Reached(
        IReadOnlyList<DirectTarget> Targets,
        IReadOnlyList<string> Tagged,
        RoutedFilter Filter,
        List<IPAddress> Addresses
    );
}
