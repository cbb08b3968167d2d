using System.Text.Json;
using Praetor.Http.Exchanges;
using Praetor.Model.Kv;

namespace Praetor.Http.Kv;

/// <summary>
/// Writes KV entries to a response. A large value is encoded and sent in pieces. Otherwise the agent would hold a copy
/// of the value for every client that does not read its response.
/// </summary>
internal static class EntryJson
{
    // Divisible by three: each piece is whole groups of base64.
    private const int PieceLength = 48 * 1024;

    public static async ValueTask RespondAsync(ApiExchange exchange, IReadOnlyList<DirEntry>? entries)
    {
        var json = exchange.BeginJson();
        json.WriteStartArray();
        foreach (var entry in entries ?? [])
        {
            await WriteAsync(exchange, json, entry);
            if (exchange.IsFull(json))
            {
                await exchange.SendPartAsync(json);
            }
        }

        json.WriteEndArray();
        await exchange.EndJsonAsync(json);
    }

    /// <summary>Writes one KV entry, and sends the parts that a large value fills.</summary>
    public static ValueTask WriteAsync(ApiExchange exchange, Utf8JsonWriter json, DirEntry entry)
    {
        if (entry.Value is { Length: > PieceLength } value)
        {
            return WriteLargeAsync(exchange, json, entry, value);
        }

        entry.WriteJson(json);
        return ValueTask.CompletedTask;
    }

    /// <summary>
    /// The same fields in the same order as <see cref="DirEntry.WriteJson"/>; a test compares the two.
    /// </summary>
    private static async ValueTask WriteLargeAsync(
        ApiExchange exchange,
        Utf8JsonWriter json,
        DirEntry entry,
        byte[] value
    )
    {
        json.WriteStartObject();
        json.WriteNumber("LockIndex"u8, entry.LockIndex);
        json.WriteString("Key"u8, entry.Key.Span);
        json.WriteNumber("Flags"u8, entry.Flags);
        json.WritePropertyName("Value"u8);
        for (var start = 0; start < value.Length; start += PieceLength)
        {
            var length = Math.Min(PieceLength, value.Length - start);
            json.WriteBase64StringSegment(value.AsSpan(start, length), start + length == value.Length);
            if (exchange.IsFull(json))
            {
                await exchange.SendPartAsync(json);
            }
        }

        if (entry.Session.Length > 0)
        {
            json.WriteString("Session"u8, entry.Session);
        }

        if (entry.ExpiresAt is { } deadline)
        {
            json.WriteString("ExpiresAt"u8, deadline.ToString());
        }

        json.WriteNumber("CreateIndex"u8, entry.CreateIndex);
        json.WriteNumber("ModifyIndex"u8, entry.ModifyIndex);
        json.WriteEndObject();
    }
}
