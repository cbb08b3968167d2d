using Praetor.Foundation.Wire;

namespace Praetor.Model.Coordinates;

/// <summary>The network coordinate of a node. Log entry 6 is a list of these records.</summary>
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
