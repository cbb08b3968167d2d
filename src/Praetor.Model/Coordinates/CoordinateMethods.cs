using Praetor.Model.Rpc;

namespace Praetor.Model.Coordinates;

/// <summary>The methods for network coordinates: <c>Coordinate.*</c>.</summary>
public static class CoordinateMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Updates a node's network coordinate.</summary>
    public static readonly RpcMethod<CoordinateUpdateRequest, EmptyReply> Update = Family.Add<
        CoordinateUpdateRequest,
        EmptyReply
    >("Coordinate.Update", MethodTraits.Write);

    /// <summary>Lists the coordinates of the servers in all datacenters.</summary>
    public static readonly RpcMethod<EmptyRequest, IReadOnlyList<DatacenterMap>?> ListDatacenters = Family.Add<
        EmptyRequest,
        IReadOnlyList<DatacenterMap>?
    >("Coordinate.ListDatacenters", MethodTraits.Read, WireCodecs.List(WireCodecs.Record<DatacenterMap>()));

    /// <summary>Lists the coordinates of all nodes.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedCoordinates> ListNodes = Family.Add<
        DCSpecificRequest,
        IndexedCoordinates
    >("Coordinate.ListNodes", MethodTraits.Read);

    /// <summary>Reads the coordinates of one node.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedCoordinates> Node = Family.Add<
        NodeSpecificRequest,
        IndexedCoordinates
    >("Coordinate.Node", MethodTraits.Read);
}
