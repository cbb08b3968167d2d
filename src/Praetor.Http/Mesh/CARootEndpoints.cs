using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Text;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.Mesh;

/// <summary>The root certificates of the mesh, from the servers and from the agent's cache.</summary>
internal sealed class CARootEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/connect/ca/roots", Scope.Global, $"{Common.Blocking} cached pem", FromServersAsync),
            new("GET /v1/agent/connect/ca/roots", Scope.Global, "dc index wait", FromCacheAsync),
        ];

    private ValueTask FromServersAsync(ApiExchange exchange)
    {
        var asPem = false;
        if (
            exchange.Query.Get("pem") is { Length: > 0 } text
            && GoNumber.ParseBool(text, out asPem) != GoNumberFault.None
        )
        {
            return exchange.RespondBadRequestAsync("The 'pem' query parameter must be a boolean value");
        }

        return asPem
            ? Reads.ReadAsync(exchange, agent, CAMethods.Roots, RequestFor, static (_, _) => { }, RespondWithPemAsync)
            : Reads.ReadAsync(exchange, agent, CAMethods.Roots, RequestFor, MetaHeaders.Set, RespondWithJsonAsync);
    }

    private ValueTask FromCacheAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            CAMethods.Roots,
            RequestFor,
            MetaHeaders.Set,
            RespondWithJsonAsync,
            isAlwaysCached: true
        );

    private static DCSpecificRequest RequestFor(string datacenter) => new() { Datacenter = datacenter };

    private static ValueTask RespondWithPemAsync(ApiExchange exchange, IndexedCARoots reply)
    {
        var certificates = (reply.Roots ?? []).SelectMany(static root =>
            (root.IntermediateCerts ?? []).Prepend(root.RootCert)
        );
        var chain = string.Concat(certificates.Select(static pem => pem.TrimEnd('\n') + "\n"));
        return exchange.RespondWithTextAsync(StatusCodes.Status200OK, chain, "application/pem-certificate-chain");
    }

    private static ValueTask RespondWithJsonAsync(ApiExchange exchange, IndexedCARoots reply) =>
        exchange.RespondWithJsonAsync(reply, Write);

    private static void Write(Utf8JsonWriter json, IndexedCARoots reply)
    {
        json.WriteStartObject();
        json.WriteString("ActiveRootID", reply.ActiveRootID);
        json.WriteString("TrustDomain", reply.TrustDomain);
        json.WriteStartArray("Roots");
        foreach (var root in reply.Roots ?? [])
        {
            root.WriteJson(json);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}
