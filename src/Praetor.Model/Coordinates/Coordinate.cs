using Praetor.Foundation.Wire;

namespace Praetor.Model.Coordinates;

/// <summary>Where a node is in the space of round trip times (a list of them is log entry 6).</summary>
[WireRecord]
[JsonRecord]
public sealed partial record Coordinate
{
    /// <summary>The name of the node.</summary>
    public string Node { get; init; } = "";

    /// <summary>The node's network segment. The default segment has an empty name.</summary>
    public string Segment { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>The network coordinate of the node.</summary>
    public NetworkCoordinate? Coord { get; init; }
}
