using System.Buffers;
using System.Text.Json;
using Praetor.Model.Json;

namespace Praetor.RestClient.Locks;

/// <summary>The value of a semaphore's KV entry, such as <c>{"Limit":2,"Holders":{"SESSION":true}}</c>.</summary>
/// <param name="Limit">The maximum number of holders.</param>
/// <param name="Holders">Their sessions, sorted.</param>
internal sealed record SemaphoreState(int Limit, IReadOnlyList<string> Holders)
{
    /// <exception cref="JsonException">The value is not a semaphore's state.</exception>
    public static SemaphoreState Decode(byte[] value)
    {
        using var document = JsonDocument.Parse(value);
        try
        {
            var limit = document.RootElement.GetProperty(nameof(Limit)).GetInt32();
            return new SemaphoreState(
                limit,
                document.RootElement.TryGetProperty(nameof(Holders), out var holders)
                && holders.ValueKind == JsonValueKind.Object
                    ? [.. holders.EnumerateObject().Select(static it => it.Name).Order(StringComparer.Ordinal)]
                    : []
            );
        }
        catch (Exception other) when (other is KeyNotFoundException or InvalidOperationException or FormatException)
        {
            // A member is missing, of another type, too large, or invalid Unicode.
            throw new JsonException($"no semaphore: {other.Message}", other);
        }
    }

    public byte[] Encode()
    {
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer, GoJson.Compact);
        json.WriteStartObject();
        json.WriteNumber(nameof(Limit), Limit);
        json.WriteStartObject(nameof(Holders));
        foreach (var holder in Holders)
        {
            json.WriteBoolean(holder, true);
        }

        json.WriteEndObject();
        json.WriteEndObject();
        json.Flush();
        return buffer.WrittenSpan.ToArray();
    }
}
