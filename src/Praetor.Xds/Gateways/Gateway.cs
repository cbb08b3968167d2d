using Envoy.Config.Cluster.V3;
using Envoy.Config.Endpoint.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Holds the settings from a gateway's registration as plain values, and creates the clusters that need no discovery
/// chain.
/// </summary>
/// <param name="Name">The name of the gateway's service and config entry.</param>
/// <param name="Style">The gateway's access log and tracing settings.</param>
internal sealed record Gateway(string Name, ListenerStyle Style)
{
    /// <summary>The setting <c>connect_timeout_ms</c>; zero for the default.</summary>
    public GoDuration ConnectTimeout { get; init; }

    /// <summary>
    /// Whether <c>envoy_dns_discovery_type</c> selects all addresses of all host names, instead of one address.
    /// </summary>
    public bool IsStrictDns { get; init; }

    /// <summary>
    /// Whether the gateway's own setting <c>protocol</c>, which usually comes from <c>proxy-defaults</c>, is an HTTP
    /// protocol.
    /// </summary>
    public bool HasHttpProtocol { get; init; }

    /// <summary>The gateway's locality, which determines the nearest instances of an upstream.</summary>
    public Place Place { get; init; } = Place.Unknown;

    /// <summary>The limits for each cluster of a mesh gateway; null for the proxy's defaults.</summary>
    public UpstreamLimits? Limits { get; init; }

    public static Gateway Create(RenderContext context, ProxyRegistration proxy)
    {
        var settings = new FreeSettings(proxy.Service.Proxy.Config, context);
        return new(proxy.Identity, ListenerStyle.FromProxy(proxy, settings))
        {
            ConnectTimeout = settings.Milliseconds("connect_timeout_ms") ?? default,
            IsStrictDns = NameCase.Lower(settings.Text("envoy_dns_discovery_type")) == "strict_dns",
            HasHttpProtocol = Protocols.IsHttp(NameCase.Lower(settings.Text("protocol"))),
            Place = proxy.Place,
        };
    }

    /// <summary>Returns the settings for one service, whose resolver can override the connect timeout.</summary>
    public Gateway For(ServiceResolver resolver) =>
        resolver.ConnectTimeout > GoDuration.Zero ? this with { ConnectTimeout = resolver.ConnectTimeout } : this;

    /// <summary>Creates an EDS cluster, and adds its load assignment to the resources.</summary>
    public Cluster Discovered(LoadAssignment instances, ResourceSet resources)
    {
        resources.Add(instances);
        return Discovered(instances.Cluster);
    }

    /// <summary>Creates an EDS cluster, whose load assignment the caller adds.</summary>
    public Cluster Discovered(string name) => Limit(Clusters.Discovered(name, ConnectTimeout, Style.FetchTimeout));

    /// <summary>
    /// Creates an EDS cluster. If an instance has a host name, which EDS does not support, it creates a DNS cluster
    /// instead.
    /// </summary>
    public Cluster Reaching(RenderContext context, LoadAssignment instances, ResourceSet resources) =>
        context.Read(new InstanceSurvey(instances))?.AllNamed is { Count: > 0 } named
            ? BuildNamedCluster(instances.Cluster, named)
            : Discovered(instances, resources);

    /// <summary>A DNS cluster for at least one host name. Envoy allows several of them only with strict DNS.</summary>
    public Cluster BuildNamedCluster(string name, IReadOnlyList<LbEndpoint> named)
    {
        var cluster = BuildEndpointCluster(name, named[0]);
        cluster.LoadAssignment.Endpoints[0].LbEndpoints.Add(IsStrictDns ? named.Skip(1) : []);
        return cluster;
    }

    /// <summary>A cluster of one IP address or host name.</summary>
    public Cluster BuildEndpointCluster(string name, LbEndpoint endpoint)
    {
        var cluster = Limit(Clusters.Static(name, endpoint.Endpoint.Address));
        cluster.LoadAssignment.Endpoints[0].LbEndpoints[0] = endpoint;
        cluster.ConnectTimeout = Clusters.ToTimeout(ConnectTimeout);
        cluster.OutlierDetection = new OutlierDetection();
        return Basics.ParseIP(endpoint.Endpoint.Address.SocketAddress.Address) is null
            ? cluster.Resolving(endpoint, IsStrictDns)
            : cluster;
    }

    private Cluster Limit(Cluster cluster) => Limits is null ? cluster : cluster.Limited(Limits, check: null);
}
