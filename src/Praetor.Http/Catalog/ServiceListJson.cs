using System.Buffers;
using System.Text.Json;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using TagsByService = System.Collections.Generic.IReadOnlyDictionary<
    string,
    System.Collections.Generic.IReadOnlyList<string>?
>;

namespace Praetor.Http.Catalog;

/// <summary>Writes the response of <c>/v1/catalog/services</c>, once for all clients that get the same list.</summary>
internal static class ServiceListJson
{
    private static readonly KeptEncodings<TagsByService, SharedResponse> Responses = new();

    public static ValueTask RespondAsync(ApiExchange exchange, TagsByService? services)
    {
        services ??= WireMap<IReadOnlyList<string>?>.Empty;
        return
            !exchange.IsIndented
            && Responses.GetOrAdd(services, Encode, static it => it.Json.Length) is var shared
            && shared != SharedResponse.TooLarge
            && exchange.TryHoldResponse(shared.Json.Length)
            ? exchange.RespondWithSharedAsync(shared)
            : exchange.RespondWithJsonAsync(services, Write);
    }

    private static SharedResponse Encode(TagsByService services)
    {
        if (WireRecords.GetLength(new IndexedServices { Services = services }) > SharedResponse.BytesMax)
        {
            return SharedResponse.TooLarge;
        }

        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer, GoJson.Compact);
        Write(json, services);
        json.Flush();
        return new(buffer.WrittenSpan.ToArray());
    }

    private static void Write(Utf8JsonWriter json, TagsByService services)
    {
        json.WriteStartObject();
        foreach (var (name, tags) in services)
        {
            json.WriteStartArray(name);
            foreach (var tag in tags ?? [])
            {
                json.WriteStringValue(tag);
            }

            json.WriteEndArray();
        }

        json.WriteEndObject();
    }
}
