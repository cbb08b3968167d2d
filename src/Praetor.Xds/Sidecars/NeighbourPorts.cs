using Praetor.Agent.Local;
using Praetor.Configuration;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// The ports of the agent and of other services' proxies, which a config entry may not use for one proxy. These ports
/// need neither mTLS nor an intention, and a service's own token can write exposed paths and extensions into its
/// <c>service-defaults</c> from any host.
/// </summary>
/// <remarks>
/// The settings of a registration are never restricted: only its author can know that the proxy has a network namespace
/// of its own.
/// </remarks>
public sealed class NeighbourPorts(HashSet<int> taken, bool hasGateway)
{
    private readonly HashSet<int> _taken = taken;
    private readonly bool _hasGateway = hasGateway;

    public static NeighbourPorts None { get; } = new([], hasGateway: false);

    /// <summary>
    /// Returns the exposed paths from a config entry that forward to or listen on a port of the agent or of another
    /// service's proxy.
    /// </summary>
    public static IReadOnlyList<ExposePath> WithheldPaths(ServiceEntry entry, LocalView view, PortsConfig agent)
    {
        var proxy = entry.Service.Proxy;
        if (
            proxy.Expose.Paths is not { Count: > 0 } paths
            || (entry.RegisteredProxy ?? proxy).Expose.Paths is { Count: > 0 }
        )
        {
            return [];
        }

        var ports = From(entry, view, agent);
        return [.. paths.Where(it => ports.Blocks(it, proxy))];
    }

    /// <summary>
    /// The ports that a proxy's extensions must not call. If the agent merges config entries into the registration, all
    /// extensions come from those entries.
    /// </summary>
    public static NeighbourPorts ForExtensions(ServiceEntry entry, LocalView view, PortsConfig agent) =>
        entry is { RegisteredProxy: not null, Service.Proxy.EnvoyExtensions.Count: > 0 }
            ? From(entry, view, agent)
            : None;

    /// <summary>
    /// Whether the proxy must not call a loopback port. The port number of its own application is exempt only if that
    /// application is on the loopback address too.
    /// </summary>
    public bool BlocksLoopbackPort(int port, ConnectProxyConfig proxy) =>
        MayInclude(port)
        && !(
            port == proxy.LocalServicePort
            && proxy is { LocalServiceAddress: "" or "127.0.0.1", LocalServiceSocketPath: "" }
        );

    /// <summary>Whether an exposed path from a config entry leads to one of these ports, or listens on one.</summary>
    public bool Blocks(ExposePath path, ConnectProxyConfig proxy) =>
        _taken.Contains(path.ListenerPort)
        || (path.LocalPathPort != proxy.LocalServicePort && MayInclude(path.LocalPathPort));

    public bool IsSameAs(NeighbourPorts other) => _hasGateway == other._hasGateway && _taken.SetEquals(other._taken);

    private bool MayInclude(int port) => _hasGateway || _taken.Contains(port);

    private static NeighbourPorts From(ServiceEntry entry, LocalView view, PortsConfig agent) =>
        From(
            entry.Service,
            view.LiveServices.Select(static it => it.Service),
            view.Exposed.Values.Where(it => it.ProxyId != entry.Service.ID).Select(static it => it.Path.ListenerPort),
            agent
        );

    /// <summary>Collects the ports of the agent and of other services' proxies on the same node.</summary>
    /// <param name="exposedChecks">The ports on which other proxies expose health checks.</param>
    public static NeighbourPorts From(
        NodeService proxy,
        IEnumerable<NodeService> services,
        IEnumerable<int> exposedChecks,
        PortsConfig agent
    )
    {
        var identity = ProxyRegistration.GetIdentity(proxy);
        var neighbours = services
            .Where(it => it.Kind != ServiceKinds.Typical && ProxyRegistration.GetIdentity(it) != identity)
            .ToList();

        // Any port could belong to an ingress or API gateway. Their ports are in config entries, which the service's
        // token may be unable to read.
        var hasGateway = neighbours.Exists(static it =>
            it.Kind is ServiceKinds.IngressGateway or ServiceKinds.ApiGateway
        );
        var taken = neighbours
            .SelectMany(ListPorts)
            .Concat(exposedChecks)
            .Concat([agent.Dns, agent.Http, agent.Https, agent.Grpc, agent.GrpcTls])
            .Concat([agent.SerfLan, agent.SerfWan, agent.Server])
            .Where(static it => it > 0)
            .ToHashSet();
        return new NeighbourPorts(taken, hasGateway);
    }

    private static IEnumerable<int> ListPorts(NodeService proxy) =>
        [
            proxy.EffectivePort,
            proxy.Proxy.LocalServicePort,
            proxy.Proxy.Mode == CentralConfig.Transparent ? OutboundListener.GetPort(proxy.Proxy) : 0,
            .. (proxy.Proxy.Upstreams ?? []).Select(static it => it.LocalBindPort),
        ];
}
