using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.Mesh;

/// <summary>What each datacenter has published of its mesh gateways: <c>/v1/internal/federation-state</c>.</summary>
internal sealed class FederationEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/internal/federation-states", Scope.Global, Common.Blocking, ListAsync),
            new("GET /v1/internal/federation-states/mesh-gateways", Scope.Global, Common.Blocking, GatewaysAsync),
            new("GET /v1/internal/federation-state/", Scope.Global, Common.Blocking, ReadAsync),
        ];

    private ValueTask ListAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            FederationMethods.List,
            RequestFor,
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.States ?? [])
        );

    private ValueTask GatewaysAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            FederationMethods.ListMeshGateways,
            RequestFor,
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonAsync(reply, Write)
        );

    /// <summary>As in Consul, the response for a missing federation state has no index.</summary>
    private ValueTask ReadAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing datacenter name")
            : Reads.ReadAsync(
                exchange,
                agent,
                FederationMethods.Get,
                datacenter => new FederationStateQuery
                {
                    Datacenter = exchange.PathRestText(),
                    TargetDatacenter = datacenter,
                },
                static (_, _) => { },
                RespondAsync
            );

    private static DCSpecificRequest RequestFor(string datacenter) => new() { Datacenter = datacenter };

    private static ValueTask RespondAsync(ApiExchange exchange, FederationStateReply reply)
    {
        if (reply.State is null)
        {
            return exchange.RespondAsync(StatusCodes.Status404NotFound);
        }

        MetaHeaders.Set(exchange.Headers, reply);
        return exchange.RespondWithJsonAsync(reply, Write);
    }

    private static void Write(Utf8JsonWriter json, FederationStateReply reply)
    {
        json.WriteStartObject();
        json.WritePropertyName("State");
        Reads.WriteOrNull(json, reply.State);
        json.WriteNumber("Index", reply.Index);
        json.WriteNumber("LastContact", reply.LastContact.Nanoseconds);
        json.WriteBoolean("KnownLeader", reply.KnownLeader);
        json.WriteString("ConsistencyLevel", "");
        json.WriteBoolean("NotModified", reply.NotModified);
        json.WriteNumber("Backend", reply.Backend);
        json.WriteBoolean("ResultsFilteredByACLs", reply.ResultsFilteredByAcls);
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, DatacenterGateways reply)
    {
        json.WriteStartObject();
        foreach (var (datacenter, gateways) in reply.DatacenterNodes?.ToList() ?? [])
        {
            json.WriteStartArray(datacenter);
            foreach (var gateway in gateways ?? [])
            {
                NamedPorts.ShowDefault(gateway).WriteJson(json);
            }

            json.WriteEndArray();
        }

        json.WriteEndObject();
    }
}
