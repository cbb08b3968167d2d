namespace Praetor.Server.Coordinates;

/// <summary>
/// Datacenters in order of their estimated round trip from this server, as <c>/v1/catalog/datacenters</c> lists them.
/// </summary>
internal static class DatacenterOrder
{
    /// <summary>
    /// Sorts datacenters by the median round-trip time to their servers, with the local datacenter first. Datacenters
    /// without a comparable coordinate come last. The sort is stable.
    /// </summary>
    /// <param name="datacenters">The names of the datacenters.</param>
    /// <param name="settings">Names this server.</param>
    /// <param name="servers">The servers of all datacenters with their coordinates.</param>
    public static IReadOnlyList<string> NearestFirst(
        IReadOnlyList<string> datacenters,
        ServerSettings settings,
        IReadOnlyList<ServerCoordinate> servers
    )
    {
        var here = servers.FirstOrDefault(it => it.Datacenter == settings.Datacenter && it.Node == settings.NodeName);
        return here is null
            ? datacenters
            : [.. datacenters.OrderBy(name => name == settings.Datacenter ? -1 : MedianSeconds(here, name, servers))];
    }

    private static double MedianSeconds(
        ServerCoordinate here,
        string datacenter,
        IReadOnlyList<ServerCoordinate> servers
    )
    {
        double[] distances =
        [
            .. servers
                .Where(it => it.Datacenter == datacenter && it.Area == here.Area)
                .Select(it => here.Coordinate.ToPlace().SecondsTo(it.Coordinate.ToPlace()))
                .Where(static seconds => !double.IsNaN(seconds))
                .Order(),
        ];
        return distances.Length == 0 ? double.PositiveInfinity : distances[distances.Length / 2];
    }
}
