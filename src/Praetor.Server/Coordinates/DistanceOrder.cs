using Praetor.Model.Coordinates;
using Praetor.Model.Rpc;
using Praetor.State;

namespace Praetor.Server.Coordinates;

/// <summary>Implements <c>?near=</c>, which sorts results by the estimated round-trip time from a node.</summary>
internal static class DistanceOrder
{
    /// <summary>
    /// Sorts the items by the distance of their nodes, with unknown distances last. The sort is stable. The order is
    /// unchanged if the source is not a node of this datacenter or has no coordinate.
    /// </summary>
    /// <remarks>
    /// Coordinates are read from the same view of the state and not watched: they change every few seconds, and would
    /// wake every blocking query of the catalog.
    /// </remarks>
    public static IReadOnlyList<T> NearestFirst<T>(
        this IReadOnlyList<T> items,
        QuerySource source,
        ServerSettings settings,
        StateView snapshot,
        Func<T, string> nodeOf
    )
    {
        if (source.Node.Length == 0 || source.Datacenter != settings.Datacenter || items.Count < 2)
        {
            return items;
        }

        var here = snapshot.NodeCoordinates(null, source.Node).Value;
        return here.Count == 0
            ? items
            : [.. items.OrderBy(item => Seconds(here, snapshot.NodeCoordinates(null, nodeOf(item)).Value))];
    }

    /// <summary>The round trip between two nodes; infinite if one of them has no coordinate.</summary>
    internal static double Seconds(IReadOnlyList<Coordinate> here, IReadOnlyList<Coordinate> there)
    {
        // A client agent is in one network segment, and a server is in all segments. Compare in the segment of the node
        // that has only one coordinate.
        var segment =
            there is [var theirs] ? theirs.Segment
            : here is [var ours] ? ours.Segment
            : "";
        if (In(segment, here) is not { } from || In(segment, there) is not { } to)
        {
            return double.PositiveInfinity;
        }

        var seconds = from.ToPlace().SecondsTo(to.ToPlace());
        return double.IsNaN(seconds) ? double.PositiveInfinity : seconds;
    }

    private static NetworkCoordinate? In(string segment, IReadOnlyList<Coordinate> places) =>
        places.FirstOrDefault(place => place.Segment == segment)?.Coord;
}
