using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.WebUi;

/// <summary>
/// Serves the web UI's views of the service mesh: the upstreams and downstreams of a service, and the intentions for
/// the services behind a gateway.
/// </summary>
internal sealed class TopologyEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/internal/ui/service-topology/", Scope.Namespace, $"{Common.Blocking} kind", TopologyAsync),
            new("GET /v1/internal/ui/gateway-intentions/", Scope.Namespace, Common.Blocking, IntentionsAsync),
        ];

    private ValueTask TopologyAsync(ApiExchange exchange)
    {
        if (exchange.PathRest.IsEmpty)
        {
            return exchange.RespondBadRequestAsync("Missing service name");
        }

        if (!exchange.Query.Has("kind"))
        {
            return exchange.RespondBadRequestAsync("Missing service kind");
        }

        var kind = exchange.Query.Get("kind");
        if (kind is not (ServiceKinds.Typical or ServiceKinds.IngressGateway or ServiceKinds.ApiGateway))
        {
            return exchange.RespondBadRequestAsync($"Unsupported service kind {GoQuote.Quote(kind)}");
        }

        return Reads.ReadAsync(
            exchange,
            agent,
            TopologyMethods.ServiceTopology,
            datacenter => new ServiceSpecificRequest
            {
                Datacenter = datacenter,
                ServiceName = exchange.PathRestText(),
                ServiceKind = exchange.Query.Get("kind"),
            },
            MetaHeaders.Set,
            (it, reply) =>
                it.RespondWithJsonAsync(
                    reply,
                    (json, topology) => Write(json, topology, ReadOptions.GetDatacenter(it.Query, agent.Datacenter))
                ),
            fallsBackToStale: true
        );
    }

    private ValueTask IntentionsAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing gateway name")
            : Reads.ReadAsync(
                exchange,
                agent,
                TopologyMethods.GatewayIntentions,
                datacenter => new IntentionQueryRequest
                {
                    Datacenter = datacenter,
                    Match = IntentionQueryMatch.ForDestination(exchange.PathRestText()),
                },
                MetaHeaders.Set,
                static (it, reply) => it.RespondWithJsonListAsync(reply.Intentions ?? [])
            );

    private static void Write(Utf8JsonWriter json, IndexedServiceTopology reply, string datacenter)
    {
        var topology = reply.ServiceTopology ?? ServiceTopology.Empty;
        json.WriteStartObject();
        json.WriteString("Protocol", topology.MetricsProtocol);
        json.WriteBoolean("TransparentProxy", topology.TransparentProxy);
        WriteSide("Upstreams", topology.Upstreams, topology.UpstreamSources, topology.UpstreamDecisions);
        WriteSide("Downstreams", topology.Downstreams, topology.DownstreamSources, topology.DownstreamDecisions);
        json.WriteBoolean("FilteredByACLs", reply.FilteredByAcls);
        json.WriteEndObject();

        void WriteSide(
            string name,
            IReadOnlyList<CheckServiceNode>? instances,
            IReadOnlyDictionary<string, string>? sources,
            IReadOnlyDictionary<string, IntentionSummary>? decisions
        )
        {
            // A proxy is listed twice if it and its destination are both neighbours.
            var distinct = instances?.DistinctBy(static it => (it.Node?.Name, it.Service?.ID, it.Service?.PeerName));

            // The summaries of proxies have no source.
            var registered = ServiceSummaries
                .Build(new ServiceDump { Nodes = [.. distinct ?? []] })
                .Where(it => sources?.ContainsKey(it.Name) == true);
            var routed =
                from source in sources ?? Enumerable.Empty<KeyValuePair<string, string>>()
                where source.Value == TopologySources.RoutingConfig
                select new ServiceSummary
                {
                    Name = source.Key,
                    Peer = "",
                    Datacenter = datacenter,
                };
            json.WriteStartArray(name);
            foreach (var summary in registered.UnionBy(routed, static it => it.Name, StringComparer.Ordinal))
            {
                json.WriteStartObject();
                summary.WriteMembers(json);
                json.WriteString("Source", sources?[summary.Name]);
                json.WritePropertyName("Intention");
                (decisions?.GetValueOrDefault(summary.Name) ?? IntentionSummary.Empty).WriteJson(json);
                json.WriteEndObject();
            }

            json.WriteEndArray();
        }
    }
}
