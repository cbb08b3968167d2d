using Praetor.Agent.Local;
using Praetor.Configuration;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// Keeps a config entry from exposing the ports of the agent and of other services' proxies. An exposed path needs
/// neither mTLS nor an intention, and a service's own token can write <c>Expose.Paths</c> into its
/// <c>service-defaults</c> from any host.
/// </summary>
internal static class NeighbourPorts
{
    /// <summary>
    /// The paths that a proxy has from a config entry, and that lead to a neighbour's port or listen on one.
    /// </summary>
    /// <remarks>
    /// Paths of the registration are never withheld: only its author can know that the proxy has a network namespace of
    /// its own.
    /// </remarks>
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

        var identity = ProxyRegistration.IdentityOf(entry.Service);
        var neighbours = view
            .LiveServices.Select(static it => it.Service)
            .Where(it => it.Kind != ServiceKinds.Typical && ProxyRegistration.IdentityOf(it) != identity)
            .ToList();

        // The ports of these gateways are in config entries, which the service's token may be unable to read. So any
        // port could be theirs.
        var hasGateway = neighbours.Exists(static it =>
            it.Kind is ServiceKinds.IngressGateway or ServiceKinds.ApiGateway
        );
        var taken = neighbours
            .SelectMany(PortsOf)
            .Concat(view.Exposed.Values.Where(it => it.ProxyId != entry.Service.ID).Select(it => it.Path.ListenerPort))
            .Concat([agent.Dns, agent.Http, agent.Https, agent.Grpc, agent.GrpcTls])
            .Concat([agent.SerfLan, agent.SerfWan, agent.Server])
            .Where(static it => it > 0)
            .ToHashSet();
        return
        [
            .. paths.Where(it =>
                taken.Contains(it.ListenerPort)
                || (it.LocalPathPort != proxy.LocalServicePort && (hasGateway || taken.Contains(it.LocalPathPort)))
            ),
        ];
    }

    private static IEnumerable<int> PortsOf(NodeService proxy) =>
        [
            proxy.Port,
            proxy.Proxy.LocalServicePort,
            proxy.Proxy.Mode == CentralConfig.Transparent ? OutboundListener.PortOf(proxy.Proxy) : 0,
            .. (proxy.Proxy.Upstreams ?? []).Select(static it => it.LocalBindPort),
        ];
}
