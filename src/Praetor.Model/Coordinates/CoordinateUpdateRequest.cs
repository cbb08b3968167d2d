using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Coordinates;

/// <summary>Updates a node's network coordinate (<c>Coordinate.Update</c>).</summary>
[WireRecord]
[JsonRecord]
public sealed partial record CoordinateUpdateRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter of the node. The default is the agent's datacenter.</summary>
    public string Datacenter { get; init; } = "";

    /// <inheritdoc cref="Coordinate.Node"/>
    public string Node { get; init; } = "";

    /// <inheritdoc cref="Coordinate.Segment"/>
    public string Segment { get; init; } = "";

    /// <inheritdoc cref="Coordinate.Coord"/>
    public NetworkCoordinate? Coord { get; init; }
}
