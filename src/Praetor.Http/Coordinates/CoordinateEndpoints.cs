using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Coordinates;
using Praetor.Model.Rpc;

namespace Praetor.Http.Coordinates;

/// <summary>Network coordinates, from which round-trip times are estimated: <c>/v1/coordinate/</c>.</summary>
internal sealed class CoordinateEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/coordinate/datacenters", Scope.Global, "", UnlessDisabled(DatacentersAsync)),
            new("GET /v1/coordinate/nodes", Scope.Partition, $"{Common.Blocking} segment", UnlessDisabled(NodesAsync)),
            new("GET /v1/coordinate/node/", Scope.Partition, $"{Common.Blocking} segment", UnlessDisabled(NodeAsync)),
            new(
                "PUT /v1/coordinate/update",
                Scope.Namespace,
                "dc",
                UnlessDisabled(LargeBodies.Guard(agent, UpdateAsync, AclAccess.Write, AclResource.Node))
            ),
        ];

    private ApiHandler UnlessDisabled(ApiHandler response) =>
        exchange =>
            agent.Agent.Config.Node.DisableCoordinates
                ? exchange.RespondWithErrorAsync(
                    StatusCodes.Status401Unauthorized,
                    new RpcError(RpcErrorCode.FeatureDisabled, "Coordinate support disabled")
                )
                : response(exchange);

    /// <summary>The servers of all datacenters, from the WAN pool: no other datacenter is contacted.</summary>
    private async ValueTask DatacentersAsync(ApiExchange exchange)
    {
        var result = await agent.Server.CallAsync(
            CoordinateMethods.ListDatacenters,
            new EmptyRequest(),
            exchange.Aborted
        );
        await (
            result.TryGet(out var maps, out var error)
                ? exchange.RespondWithJsonListAsync(maps)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private ValueTask NodesAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            CoordinateMethods.ListNodes,
            static datacenter => new DCSpecificRequest { Datacenter = datacenter },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(InSegment(it.Query, reply.Coordinates))
        );

    private ValueTask NodeAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            CoordinateMethods.Node,
            datacenter => new NodeSpecificRequest { Datacenter = datacenter, Node = exchange.PathRestText() },
            // The headers are set below, because they depend on the status.
            static (_, _) => { },
            static (it, reply) =>
            {
                var places = InSegment(it.Query, reply.Coordinates);
                if (places is not { Count: > 0 })
                {
                    MetaHeaders.SetAfterStatus(it, reply);
                    return it.RespondAsync(StatusCodes.Status404NotFound);
                }

                MetaHeaders.Set(it.Headers, reply);
                return it.RespondWithJsonListAsync(places);
            }
        );

    private async ValueTask UpdateAsync(ApiExchange exchange)
    {
        if (await AgentRequests.DecodeBodyAsync<CoordinateUpdateRequest>(exchange, settings) is not { } request)
        {
            return;
        }

        var inBody = request.Datacenter.Length > 0 ? request.Datacenter : agent.Datacenter;
        var result = await agent.Server.CallAsync(
            CoordinateMethods.Update,
            request with
            {
                Datacenter = ReadOptions.GetDatacenter(exchange.Query, inBody),
                Token = exchange.TokenOr(request.Token),
            },
            exchange.Aborted
        );
        await (
            result.Error is { } error
                ? exchange.RespondWithErrorAsync(error)
                : exchange.RespondAsync(StatusCodes.Status200OK)
        );
    }

    /// <summary>Filters the coordinates by <c>?segment=</c>, if it is present.</summary>
    private static IReadOnlyList<Coordinate>? InSegment(QueryParameters query, IReadOnlyList<Coordinate>? places)
    {
        if (!query.Has("segment"))
        {
            return places;
        }

        var segment = query.Get("segment");
        return [.. (places ?? []).Where(place => place.Segment == segment)];
    }
}
