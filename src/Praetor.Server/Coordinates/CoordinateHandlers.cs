using Praetor.Acl.Authorizer;
using Praetor.Foundation.Coordinates;
using Praetor.Model.Coordinates;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Catalog;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Coordinates;

/// <summary>Network coordinates, from which round-trip times are estimated: <c>Coordinate.*</c>.</summary>
/// <param name="pending">The coordinates that wait to be written.</param>
/// <param name="proposals">Writes the coordinates that count for a quota.</param>
/// <param name="queries">Runs the reads.</param>
/// <param name="store">Has the names of the nodes.</param>
/// <param name="servers">The servers of all datacenters, from the pool between them.</param>
internal sealed class CoordinateHandlers(
    PendingCoordinates pending,
    Proposals proposals,
    BlockingQuery queries,
    StateStore store,
    Func<IReadOnlyList<ServerCoordinate>> servers
)
{
    // Consul's limits for the segments of an agent's configuration.
    private const int SegmentsMax = 64;
    private const int SegmentLengthMax = 64;

    public void AddTo(MethodTable table)
    {
        table.Add(CoordinateMethods.Update, ServedBy.Leader, UpdateAsync);
        table.Add(CoordinateMethods.ListDatacenters, ServedBy.AnyServer, ListDatacentersAsync, resolvesToken: false);
        table.Add(CoordinateMethods.ListNodes, ServedBy.UpToDateServer, ListNodesAsync);
        table.Add(CoordinateMethods.Node, ServedBy.UpToDateServer, NodeAsync);
    }

    /// <summary>
    /// Accepts a coordinate. It is usually written later, in a batch, and the sender does not wait for that.
    /// </summary>
    private async ValueTask<RpcResult<EmptyReply>> UpdateAsync(
        CoordinateUpdateRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.Coord?.ToPlace() is not { IsFinite: true } place)
        {
            return RpcError.Invalid("invalid coordinate");
        }

        if (place.Vector.Count != VivaldiPlace.Dimensions)
        {
            return RpcError.Invalid("incompatible coordinate");
        }

        if (caller.Permissions.RequireWriteOnNode(store.View(), AclResource.Node, request.Node) is { } denial)
        {
            return denial;
        }

        var coordinate = new Coordinate
        {
            Node = request.Node,
            Segment = request.Segment,
            Coord = request.Coord,
        };
        var stored = store.View().NodeCoordinates(null, request.Node).Value;
        if (caller.Permissions.AllowsEverything || stored.Any(it => it.Segment == request.Segment))
        {
            pending.Add(coordinate);
            return new EmptyReply();
        }

        if (request.Segment.Length > SegmentLengthMax || (request.Segment.Length > 0 && stored.Count >= SegmentsMax))
        {
            return RpcError.Invalid($"A node has at most {SegmentsMax} segments of {SegmentLengthMax} characters");
        }

        // This coordinate is proposed alone, so that the state's quota cannot reject a whole batch because of it.
        return await proposals.ProposeListAsync(MessageType.CoordinateBatchUpdate, [coordinate], cancellationToken);
    }

    private ValueTask<RpcResult<IReadOnlyList<DatacenterMap>?>> ListDatacentersAsync(
        EmptyRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        DatacenterMap[] maps =
        [
            .. servers()
                .GroupBy(server => (server.Datacenter, server.Area))
                .OrderBy(group => group.Key.Datacenter, StringComparer.Ordinal)
                .ThenBy(group => group.Key.Area, StringComparer.Ordinal)
                .Select(group => new DatacenterMap
                {
                    Datacenter = group.Key.Datacenter,
                    AreaID = group.Key.Area,
                    Coordinates =
                    [
                        .. group
                            .OrderBy(server => server.Member, StringComparer.Ordinal)
                            .Select(server => new Coordinate { Node = server.Node, Coord = server.Coordinate }),
                    ],
                }),
        ];
        return ValueTask.FromResult<RpcResult<IReadOnlyList<DatacenterMap>?>>(maps);
    }

    private ValueTask<RpcResult<IndexedCoordinates>> ListNodesAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<IndexedCoordinates>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var (index, places) = view.Coordinates(watch);
                var readable = permissions.Readable(places, CatalogPermissions.CanRead);
                return new IndexedCoordinates
                {
                    Index = index,
                    Coordinates = readable,
                    ResultsFilteredByAcls = readable.Count < places.Count,
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedCoordinates>> NodeAsync(
        NodeSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        caller.Permissions.Require(AclResource.Node, AclAccess.Read, request.Node) is { } denial
            ? ValueTask.FromResult<RpcResult<IndexedCoordinates>>(denial)
            : queries.RunAsync<IndexedCoordinates>(
                request,
                caller,
                (view, watch, permissions) =>
                {
                    var (index, places) = view.NodeCoordinates(watch, request.Node);
                    return new IndexedCoordinates
                    {
                        Index = index,
                        Coordinates = permissions.Readable(places, CatalogPermissions.CanRead),
                    };
                },
                cancellationToken
            );
}
