using System.Globalization;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>The filter chains and routes for one port of an ingress or API gateway.</summary>
/// <param name="Name">The prefix of the listener names: the protocol, or the service for TCP.</param>
/// <param name="Chains">The filter chains. If there are none, the gateway does not listen on the port.</param>
/// <param name="Routes">The route configurations that the chains refer to.</param>
internal sealed record FrontPort(
    string Name,
    IReadOnlyList<FilterChain> Chains,
    IReadOnlyList<RouteConfiguration> Routes
)
{
    /// <summary>Whether the listener needs the TLS inspector to read the SNI.</summary>
    public bool InspectsTls { get; init; }
}

/// <summary>Collects the ports and clusters of an ingress or API gateway during one rendering.</summary>
internal sealed class Frontend(RenderContext context, ProxyRegistration proxy)
{
    private readonly Dictionary<string, RenderBudget> _routeBudgets = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Backend?> _backends = new(StringComparer.Ordinal);
    private readonly List<string> _hosts =
    [
        .. BindAddress.ReadAll(context, proxy.Service).Select(static it => it.Host).Distinct(StringComparer.Ordinal),
    ];

    public Gateway Gateway { get; } = Gateway.Create(context, proxy);

    public ResourceSet Resources { get; } =
        new(context.Budget) { SentWhenEmpty = [ResourceType.Cluster, ResourceType.Listener] };

    /// <summary>
    /// Adds the clusters of a service. Repeated calls for a service keep the limits from the first call. Returns null
    /// if the gateway cannot reach the service.
    /// </summary>
    public Backend? Reach(string service, UpstreamLimits? limits = null, PassiveHealthCheck? check = null)
    {
        if (_backends.TryGetValue(service, out var backend))
        {
            return backend;
        }

        // As in Consul, the gateway's own mesh gateway mode does not override the mode of the service.
        var chain = new ChainQuery(service);
        var target = new UpstreamTarget(service)
        {
            Chain = chain,
            Limits = limits,
            HealthCheck = check,
            RenamedServices = context.RenamedServices,
        };
        var clusters = new UpstreamClusters(target, Gateway.Name, Gateway.Style.FetchTimeout)
        {
            CertificateForm = Gateway.Style.CertificateForm,
            IsOfGateway = true,
            Place = Gateway.Place,
        };
        return _backends[service] = new DerivedBackend(clusters).AddTo(Resources, context);
    }

    /// <summary>
    /// The budget for all routes to a service, or to one combination of services. The gateway repeats these routes for
    /// each port, match and host name. Without a budget of its own, one service could make the whole gateway too large.
    /// </summary>
    public RenderBudget GetOrAddRouteBudget(params IEnumerable<string> services)
    {
        var key = string.Join('\0', services);
        if (!_routeBudgets.TryGetValue(key, out var budget))
        {
            _routeBudgets[key] = budget = new RenderBudget(SizeLimits.Proxies.GatewayRouteBytes, context.Budget);
        }

        return budget;
    }

    /// <summary>
    /// Adds a listener for the port on each bind address. If rendering fails, only this port is closed, and a note is
    /// added.
    /// </summary>
    public void Listen(int port, Func<FrontPort?> render) =>
        context.Attempt(
            string.Create(CultureInfo.InvariantCulture, $"the port {port} is closed"),
            () => render() is { Chains.Count: > 0 } front ? Add(port, front) : null
        );

    /// <summary>
    /// Builds a port's route configuration. Envoy rejects duplicate domains, so each domain goes to the first virtual
    /// host that has it. Each domain is also added with the port appended.
    /// </summary>
    /// <param name="context">Provides the <c>mesh</c> config entry.</param>
    /// <param name="name">The name of the resource.</param>
    /// <param name="port">The listener's port.</param>
    /// <param name="hosts">The virtual hosts, which this method modifies.</param>
    public static RouteConfiguration BuildRoutes(
        RenderContext context,
        string name,
        int port,
        IReadOnlyList<VirtualHost> hosts
    )
    {
        var claimed = new HashSet<string>(NameCase.Comparer);
        var named = hosts.Select(host => host.Domains.Where(claimed.Add).ToList()).ToList();
        foreach (var (host, domains) in hosts.Zip(named))
        {
            host.Domains.Clear();
            host.Domains.Add(domains);
            host.Domains.Add(
                domains
                    .Where(static it => !it.Contains(':', StringComparison.Ordinal))
                    .Select(it => string.Create(CultureInfo.InvariantCulture, $"{it}:{port}"))
                    .Where(claimed.Add)
            );
        }

        return new RouteConfiguration
        {
            Name = name,
            VirtualHosts = { hosts.Where(static it => it.Domains.Count > 0) },
            ValidateClusters = ChainRoutes.ValidatesClusters(context),
        };
    }

    private FrontPort Add(int port, FrontPort front)
    {
        foreach (var routes in front.Routes)
        {
            Resources.Add(routes);
        }

        foreach (var host in _hosts)
        {
            var listener = Gateway.Style.NewListener(
                context,
                front.Name,
                Basics.CreateAddress(host, port),
                TrafficDirection.Outbound
            );
            listener.FilterChains.Add(front.Chains);
            if (front.InspectsTls)
            {
                listener.ListenerFilters.Add(ListenerStyle.TlsInspector());
            }

            Resources.Add(listener, front.Routes.Select(static it => it.Name));
        }

        return front;
    }
}
