using System.Text.Json;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;

namespace Praetor.Http.Exchanges;

/// <summary>
/// Caches the compact JSON of small records. The state store returns the same object until a record changes, so each
/// version is encoded once for all readers.
/// </summary>
/// <param name="normalize">The form in which clients see the record.</param>
/// <param name="bytesMax">Limits the cache. The default is a share of the heap limit.</param>
internal sealed class EncodedOnce<T>(Func<T, T> normalize, long? bytesMax = null)
    where T : class, IJsonRecord<T>
{
    // Each instance repeats the checks of its node, so a copy of every long record could take far more memory than the
    // state. An instance with three checks that have the longest output fits.
    private const int KeptBytesMax = 16 * 1024;

    private readonly KeptEncodings<T, byte[]> _encoded = bytesMax is { } max ? new(max) : new();

    /// <summary>Responds with a list, and caches its records if some of them have been in a response before.</summary>
    public ValueTask RespondAsync(ApiExchange exchange, IReadOnlyList<T>? records) =>
        // Use | so that all three are remembered. The samples are distinct unless the list is very short.
        records is [var first, ..]
        && (
            IsKnown(first)
            | (records.Count > 2 && IsKnown(records[records.Count / 2]))
            | (records.Count > 1 && IsKnown(records[^1]))
        )
            ? exchange.RespondWithJsonListAsync(records, Write)
            : exchange.RespondWithJsonListAsync(records, (json, record) => normalize(record).WriteJson(json));

    /// <summary>Writes the record, indented if the writer is.</summary>
    public void Write(Utf8JsonWriter json, T record)
    {
        if (!json.Options.Indented && _encoded.Find(record) is { } kept)
        {
            json.WriteRawValue(kept, skipInputValidation: true);
            return;
        }

        // Write to the response first, because its buffer counts against the budget and the length is not known yet.
        var normalized = normalize(record);
        var start = json.BytesCommitted + json.BytesPending;
        normalized.WriteJson(json);
        if (!json.Options.Indented && json.BytesCommitted + json.BytesPending - start <= KeptBytesMax)
        {
            var encoded = GoJson.Encode(normalized, GoJson.Compact);
            _encoded.Add(record, encoded, encoded.Length);
        }
    }

    private bool IsKnown(T record) => _encoded.Find(record) is not null || Sightings.IsRepeated(record);
}
