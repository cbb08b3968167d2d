using Praetor.Foundation.Wire;

namespace Praetor.Model.Coordinates;

/// <summary>The servers of a datacenter and their coordinates (<c>Coordinate.ListDatacenters</c>).</summary>
[WireRecord]
[JsonRecord]
public sealed partial record DatacenterMap
{
    /// <summary>The name of the datacenter.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The network area, which is always <c>wan</c>.</summary>
    [JsonField(GoType = "types.AreaID")]
    public string AreaID { get; init; } = "";

    /// <summary>The coordinates of the datacenter's servers in the WAN pool.</summary>
    public IReadOnlyList<Coordinate>? Coordinates { get; init; }
}
