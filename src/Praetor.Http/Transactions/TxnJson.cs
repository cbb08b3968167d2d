using System.Text.Json;
using Praetor.Http.Exchanges;
using Praetor.Http.Kv;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;

namespace Praetor.Http.Transactions;

/// <summary>Sends the results of a transaction in parts, because they may include the whole KV store.</summary>
internal static class TxnJson
{
    /// <summary>
    /// The same fields in the same order as <see cref="TxnResponse"/> and <see cref="TxnReadResponse"/>; a test
    /// compares them.
    /// </summary>
    /// <param name="exchange">The request.</param>
    /// <param name="results">The results of a successful transaction.</param>
    /// <param name="meta">The query metadata of a read-only transaction, and otherwise null.</param>
    public static async ValueTask RespondAsync(ApiExchange exchange, IReadOnlyList<TxnResult> results, QueryMeta? meta)
    {
        var json = exchange.BeginJson();
        json.WriteStartObject();
        json.WriteStartArray("Results"u8);
        foreach (var result in results)
        {
            if (result.KV is { } entry)
            {
                json.WriteStartObject();
                json.WritePropertyName("KV"u8);
                await EntryJson.WriteAsync(exchange, json, entry);
                json.WriteEndObject();
            }
            else if (result.Service is { } service)
            {
                (result with { Service = NamedPorts.ShowDefault(service) }).WriteJson(json);
            }
            else
            {
                result.WriteJson(json);
            }

            if (exchange.IsFull(json))
            {
                await exchange.SendPartAsync(json);
            }
        }

        json.WriteEndArray();
        json.WriteNull("Errors"u8);
        if (meta is not null)
        {
            WriteMeta(json, meta);
        }

        json.WriteEndObject();
        await exchange.EndJsonAsync(json);
    }

    private static void WriteMeta(Utf8JsonWriter json, QueryMeta meta)
    {
        json.WriteNumber("Index"u8, meta.Index);
        json.WriteNumber("LastContact"u8, meta.LastContact.Nanoseconds);
        json.WriteBoolean("KnownLeader"u8, meta.KnownLeader);
        json.WriteString("ConsistencyLevel"u8, meta.ConsistencyLevel);
        json.WriteBoolean("NotModified"u8, meta.NotModified);
        json.WriteNumber("Backend"u8, meta.Backend);
        json.WriteBoolean("ResultsFilteredByACLs"u8, meta.ResultsFilteredByAcls);
    }
}
