using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Rpc;

namespace Praetor.Http.Catalog;

/// <summary>Checks, and service instances with their checks: <c>/v1/health/</c>.</summary>
internal sealed class HealthEndpoints(ApiAgent agent)
{
    /// <summary>Larger responses are streamed in parts instead of being shared.</summary>
    private const int SharedInstancesMax = 1_000;

    /// <summary>
    /// The maximum average size of an instance. A few large instances must not evict the responses of many services.
    /// </summary>
    private const long SharedInstanceBytesMax = 16 * 1024;

    internal static readonly EncodedOnce<CheckServiceNode> Instances = new(Normalized.Create);
    private static readonly EncodedOnce<HealthCheck> Checks = new(Normalized.Create);
    private static readonly KeptEncodings<InstanceList, SharedResponse> Responses = new();

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/health/node/", Scope.Namespace, Common.Catalog, NodeAsync),
            new("GET /v1/health/checks/", Scope.Namespace, $"{Common.Catalog} near node-meta", ServiceChecksAsync),
            new("GET /v1/health/state/", Scope.Namespace, $"{Common.Catalog} near node-meta", StateAsync),
            CreateInstanceRoute("GET /v1/health/service/", connect: false, ingress: false),
            CreateInstanceRoute("GET /v1/health/connect/", connect: true, ingress: false),
            CreateInstanceRoute("GET /v1/health/ingress/", connect: false, ingress: true),
        ];

    private Route CreateInstanceRoute(string call, bool connect, bool ingress) =>
        new(
            call,
            Scope.Namespace,
            $"{Common.Instances} passing sameness-group",
            it => ServiceAsync(it, connect, ingress)
        );

    private ValueTask NodeAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing node name")
            : Reads.ReadCatalogAsync(
                exchange,
                agent,
                HealthMethods.NodeChecks,
                datacenter => new NodeSpecificRequest
                {
                    Datacenter = datacenter,
                    PeerName = exchange.Query.Get("peer"),
                    Node = exchange.PathRestText(),
                },
                static (it, reply) => Checks.RespondAsync(it, reply.HealthChecks)
            );

    private ValueTask ServiceChecksAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing service name")
            : Reads.ReadCatalogAsync(
                exchange,
                agent,
                HealthMethods.ServiceChecks,
                datacenter => new ServiceSpecificRequest
                {
                    Datacenter = datacenter,
                    PeerName = exchange.Query.Get("peer"),
                    ServiceName = exchange.PathRestText(),
                    NodeMetaFilters = Reads.NodeMeta(exchange.Query),
                    Source = Reads.Near(exchange.Query, agent),
                },
                static (it, reply) => Checks.RespondAsync(it, reply.HealthChecks)
            );

    private ValueTask StateAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing check state")
            : Reads.ReadCatalogAsync(
                exchange,
                agent,
                HealthMethods.ChecksInState,
                datacenter => new ChecksInStateRequest
                {
                    Datacenter = datacenter,
                    PeerName = exchange.Query.Get("peer"),
                    State = exchange.PathRestText(),
                    NodeMetaFilters = Reads.NodeMeta(exchange.Query),
                    Source = Reads.Near(exchange.Query, agent),
                },
                static (it, reply) => Checks.RespondAsync(it, reply.HealthChecks)
            );

    private ValueTask ServiceAsync(ApiExchange exchange, bool connect, bool ingress)
    {
        if (exchange.PathRest.IsEmpty)
        {
            return exchange.RespondBadRequestAsync("Missing service name");
        }

        var (peer, group) = (exchange.Query.Get("peer"), exchange.Query.Get("sameness-group"));
        if (peer.Length > 0 && group.Length > 0)
        {
            return exchange.RespondBadRequestAsync("peer-name and sameness-group are mutually exclusive");
        }

        var isValid = TryReadPassing(exchange.Query, out var passing);
        var health = passing ? InstanceFilter.OnlyPassing : InstanceFilter.AnyHealth;
        var tags = exchange.Query.All("tag").ToArray();
        return Reads.ReadCatalogAsync(
            exchange,
            agent,
            HealthMethods.ServiceNodes,
            datacenter => new ServiceSpecificRequest
            {
                Datacenter = datacenter,
                PeerName = peer,
                SamenessGroup = group,
                ServiceName = exchange.PathRestText(),
                ServiceTags = tags,
                TagFilter = tags.Length > 0,
                HealthFilterType = health,
                NodeMetaFilters = Reads.NodeMeta(exchange.Query),
                Source = Reads.Near(exchange.Query, agent),
                Connect = connect,
                Ingress = ingress,
                MergeCentralConfig = exchange.Query.Has("merge-central-config"),
            },
            // Consul validates ?passing after the read, so the error has the query headers of a normal response.
            (it, reply) =>
                isValid
                    ? RespondWithInstancesAsync(
                        it,
                        agent.ChooseTranslation(it).Translate(InstanceFilter.ByHealth(reply.Nodes, health))
                    )
                    : it.RespondBadRequestAsync("Invalid value for ?passing"),
            marksErrors: false
        );
    }

    private static ValueTask RespondWithInstancesAsync(
        ApiExchange exchange,
        IReadOnlyList<CheckServiceNode>? instances
    ) =>
        instances is InstanceList { Count: <= SharedInstancesMax } list
        && !exchange.IsIndented
        && FindShared(list) is { } shared
        && shared != SharedResponse.TooLarge
        && exchange.TryHoldResponse(shared.Json.Length)
            ? exchange.RespondWithSharedAsync(shared)
            : Instances.RespondAsync(exchange, instances);

    /// <summary>Returns null for the first response from a list, which is often also the last.</summary>
    private static SharedResponse? FindShared(InstanceList list) =>
        Responses.Find(list)
        ?? (Sightings.IsRepeated(list) ? Responses.GetOrAdd(list, Encode, static it => it.Json.Length) : null);

    private static SharedResponse Encode(InstanceList instances)
    {
        var bytesLeft = Math.Min(SharedResponse.BytesMax, instances.Count * SharedInstanceBytesMax);
        return instances.All(it => (bytesLeft -= WireRecords.GetLength(it)) >= 0)
            ? new(GoJson.EncodeList([.. instances.Select(Normalized.Create)], GoJson.Compact))
            : SharedResponse.TooLarge;
    }

    /// <summary>Parses <c>?passing</c> as a boolean. A parameter without a value means true.</summary>
    private static bool TryReadPassing(QueryParameters query, out bool passing)
    {
        passing = query.Has("passing");
        return query.Get("passing") is not { Length: > 0 } text
            || GoNumber.ParseBool(text, out passing) == GoNumberFault.None;
    }
}
