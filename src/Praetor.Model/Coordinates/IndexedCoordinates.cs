using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Coordinates;

/// <summary>The reply of <c>Coordinate.ListNodes</c> and <c>Coordinate.Node</c>.</summary>
[WireRecord]
public sealed partial record IndexedCoordinates : QueryMeta
{
    public IReadOnlyList<Coordinate>? Coordinates { get; init; }
}
