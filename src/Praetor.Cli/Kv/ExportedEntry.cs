using System.Buffers;
using System.Text.Json;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.Model.Kv;

namespace Praetor.Cli.Kv;

/// <summary>
/// An entry as <c>kv export</c> writes and <c>kv import</c> reads it. Indexes and locks are not exported.
/// </summary>
/// <param name="Flags">The entry's application-defined flags.</param>
/// <param name="Value">The value, in base64.</param>
public sealed record ExportedEntry(ByteString Key, ulong Flags, string Value, GoTime? ExpiresAt = null)
{
    private const string GoType = "impexp.Entry";

    /// <summary>Matches Consul's indentation, because scripts compare exports as text.</summary>
    private static readonly JsonWriterOptions Indentation = GoJson.Pretty with
    {
        IndentCharacter = '\t',
        IndentSize = 1,
    };

    /// <summary>The JSON of all entries.</summary>
    public static byte[] Write(IReadOnlyList<DirEntry> entries)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, Indentation))
        {
            writer.WriteStartArray();
            foreach (var entry in entries)
            {
                writer.WriteStartObject();
                writer.WriteString("key", entry.Key.ToString());
                writer.WriteNumber("flags", entry.Flags);
                writer.WriteString("value", Convert.ToBase64String(entry.Value ?? []));
                if (entry.ExpiresAt is { } deadline)
                {
                    writer.WriteString("expires_at", deadline.ToString());
                }

                writer.WriteEndObject();
            }

            writer.WriteEndArray();
        }

        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>Reads the entries of an export.</summary>
    /// <exception cref="JsonFormatException">The text is not a valid export. The message matches Go's.</exception>
    public static IReadOnlyList<ExportedEntry> Read(ReadOnlySpan<byte> json) =>
        GoJson.DecodeWith(
            json,
            static (ref Utf8JsonReader reader) => JsonRead.List(ref reader, "[]*" + GoType, ReadOne)
        ) ?? [];

    private static ExportedEntry ReadOne(ref Utf8JsonReader reader)
    {
        if (reader.TokenType == JsonTokenType.Null)
        {
            throw JsonFormatException.Mismatch("null", GoType);
        }

        JsonRead.ExpectObject(ref reader, GoType);
        var entry = new ExportedEntry(ByteString.Empty, 0, "");
        var fields = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        string? unknown = null;
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = JsonText.Read(ref reader);
            reader.Read();
            var before = entry;
            switch (name.ToUpperInvariant())
            {
                case "KEY":
                    entry = entry with { Key = JsonRead.Key(ref reader, "string") };
                    break;
                case "FLAGS":
                    entry = entry with { Flags = JsonRead.Unsigned64(ref reader, "uint64") };
                    break;
                case "VALUE":
                    entry = entry with { Value = JsonRead.Text(ref reader, "string") };
                    break;
                case "EXPIRES_AT" when reader.TokenType != JsonTokenType.Null:
                    entry = entry with { ExpiresAt = JsonRead.Time(ref reader, "time.Time") };
                    break;
                default:
                    // Skip unknown fields, so that exports from later versions stay readable.
                    unknown ??= reader.TokenType == JsonTokenType.Null ? null : name;
                    reader.Skip();
                    break;
            }

            if (!fields.Add(name) && entry != before)
            {
                throw new JsonFormatException(
                    $"the entry for the key {entry.Key} sets the field {GoQuote.Quote(name)} more than once, with different values"
                );
            }
        }

        if (!fields.Contains("value") && unknown is not null)
        {
            // Importing the entry would erase the key's value.
            throw new JsonFormatException(
                $"the entry for the key {entry.Key} has no field \"value\", but the unknown field {GoQuote.Quote(unknown)}"
            );
        }

        return entry;
    }
}
