using Praetor.Configuration;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Xds.Sidecars;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds the exposed paths that Praetor would close, because they could use a port of the agent or of another service's
/// proxy.
/// </summary>
internal static class ExposedPathFindings
{
    /// <param name="agent">The ports that all agents are assumed to have.</param>
    public static IEnumerable<Finding> Examine(ClusterInventory cluster, PortsConfig agent)
    {
        var entries = cluster.IndexEntries();
        return from node in cluster.Nodes
            from service in node.Services
            where service.Kind == ServiceKinds.ConnectProxy
            from path in FindCentralPaths(service.Proxy, entries)
            where NeighbourPorts.From(service, node.Services, exposedChecks: [], agent).Blocks(path, service.Proxy)
            select new Finding(
                Severity.WouldBreak,
                Areas.Catalog,
                $"exposed path {GoQuote.Quote(path.Path)} of {GoQuote.Quote(service.ID)} on node {GoQuote.Quote(node.Name)}",
                "Praetor would close the path, because it comes from a config entry and could use a port of the agent or of another proxy. On a node with an ingress or API gateway, a path may lead only to the service's own port.",
                "Move the exposed paths from the config entry into the proxy's registration."
            );
    }

    /// <summary>
    /// Returns the proxy's exposed paths if they equal the paths in its config entries. The catalog has only the merged
    /// registration, so it does not show where a path came from.
    /// </summary>
    private static IReadOnlyList<ExposePath> FindCentralPaths(ConnectProxyConfig proxy, EntrySet entries)
    {
        var paths = proxy.Expose.Paths ?? [];
        var central = entries.FindDefaults(proxy.DestinationServiceName)?.Expose.Paths is { Count: > 0 } own
            ? own
            : entries.Proxies.Expose.Paths ?? [];
        return paths.Select(ToKey).SequenceEqual(central.Select(ToKey)) ? paths : [];

        static (string, int, int) ToKey(ExposePath path) => (path.Path, path.ListenerPort, path.LocalPathPort);
    }
}
