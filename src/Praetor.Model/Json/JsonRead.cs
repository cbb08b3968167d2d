using System.Text;
using System.Text.Json;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Json;

/// <summary>Reads one value at the reader's current token.</summary>
public delegate T JsonReadValue<out T>(ref Utf8JsonReader reader);

/// <summary>
/// Reads values as Go's decoder does, with its error texts. The generated codecs call it after the syntax has been
/// checked. Each method expects the reader at the value's first token, leaves it at the last token, and reads a null as
/// the zero value.
/// </summary>
public static class JsonRead
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    /// <summary>Throws unless the reader is at the start of an object.</summary>
    public static void ExpectObject(ref Utf8JsonReader reader, string goType)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
        {
            throw Mismatch(ref reader, goType);
        }
    }

    /// <summary>Returns the current member name, unescaped.</summary>
    public static ReadOnlySpan<byte> Name(ref Utf8JsonReader reader) =>
        reader.ValueIsEscaped ? JsonText.Utf8(ref reader) : reader.ValueSpan;

    /// <summary>Skips an unknown member if it may be ignored, and otherwise throws.</summary>
    public static void Unknown(ref Utf8JsonReader reader, bool isIgnored)
    {
        if (!isIgnored)
        {
            throw JsonFormatException.UnknownField(Encoding.UTF8.GetString(Name(ref reader)));
        }

        reader.Skip();
    }

    /// <summary>Reads a string. Invalid Unicode becomes U+FFFD.</summary>
    public static string Text(ref Utf8JsonReader reader, string goType)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.String:
                return JsonText.Read(ref reader);
            case JsonTokenType.Null:
                return "";
            default:
                throw Mismatch(ref reader, goType);
        }
    }

    /// <summary>Reads a string as bytes, without validating its UTF-8.</summary>
    public static ByteString Key(ref Utf8JsonReader reader, string goType)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.String:
                return ByteString.Copy(JsonText.Utf8(ref reader));
            case JsonTokenType.Null:
                return default;
            default:
                throw Mismatch(ref reader, goType);
        }
    }

    public static bool Boolean(ref Utf8JsonReader reader, string goType) =>
        reader.TokenType switch
        {
            JsonTokenType.True => true,
            JsonTokenType.False or JsonTokenType.Null => false,
            _ => throw Mismatch(ref reader, goType),
        };

    public static int Signed32(ref Utf8JsonReader reader, string goType) =>
        reader.TokenType == JsonTokenType.Null ? 0
        : reader.TokenType == JsonTokenType.Number && reader.TryGetInt32(out var value) ? value
        : throw NumberMismatch(ref reader, goType);

    public static uint Unsigned32(ref Utf8JsonReader reader, string goType) =>
        reader.TokenType == JsonTokenType.Null ? 0
        : reader.TokenType == JsonTokenType.Number && reader.TryGetUInt32(out var value) ? value
        : throw NumberMismatch(ref reader, goType);

    public static long Signed64(ref Utf8JsonReader reader, string goType) =>
        reader.TokenType == JsonTokenType.Null ? 0
        : reader.TokenType == JsonTokenType.Number && reader.TryGetInt64(out var value) ? value
        : throw NumberMismatch(ref reader, goType);

    public static ulong Unsigned64(ref Utf8JsonReader reader, string goType) =>
        reader.TokenType == JsonTokenType.Null ? 0
        : reader.TokenType == JsonTokenType.Number && reader.TryGetUInt64(out var value) ? value
        : throw NumberMismatch(ref reader, goType);

    /// <summary>Reads a finite floating-point number.</summary>
    public static double Real(ref Utf8JsonReader reader, string goType)
    {
        if (reader.TokenType == JsonTokenType.Null)
        {
            return 0;
        }

        if (reader.TokenType == JsonTokenType.Number && reader.TryGetDouble(out var value) && double.IsFinite(value))
        {
            return value;
        }

        throw NumberMismatch(ref reader, goType);
    }

    /// <summary>
    /// Reads a duration from a string or a number. Null keeps the default. A value of any other type also keeps the
    /// default, except that a lock delay becomes zero.
    /// </summary>
    public static GoDuration Duration(ref Utf8JsonReader reader, DurationForm form, GoDuration defaults)
    {
        GoDuration read;
        switch (reader.TokenType)
        {
            case JsonTokenType.String:
                read = GoDuration.TryParse(JsonText.Read(ref reader), out var duration, out var error)
                    ? duration
                    : throw new JsonFormatException(error);
                break;
            case JsonTokenType.Number:
                read = new GoDuration(Truncated(Real(ref reader, "float64")));
                break;
            case JsonTokenType.Null:
                return defaults;
            default:
                reader.Skip();
                return form == DurationForm.LockDelay ? default : defaults;
        }

        // Consul reads a lock delay below 1000 as seconds, even if it was a string such as "-1s" or "500ns". The
        // product wraps around on overflow.
        return form == DurationForm.LockDelay && read.Nanoseconds < 1000
            ? new GoDuration(unchecked(read.Nanoseconds * NanosecondsPerSecond))
            : read;
    }

    /// <summary>Reads an RFC 3339 timestamp. Null becomes the zero time.</summary>
    public static GoTime Time(ref Utf8JsonReader reader, string goType)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.String:
                var text = JsonText.Read(ref reader);
                return GoTime.TryParse(text, out var time)
                    ? time
                    : throw new JsonFormatException(
                        $"parsing time {GoQuote.Quote(text)} as \"2006-01-02T15:04:05Z07:00\""
                            + (
                                text.Take(4).Count(char.IsAsciiDigit) == 4
                                    ? ""
                                    : $": cannot parse {GoQuote.Quote(text)} as \"2006\""
                            )
                    );
            case JsonTokenType.Null:
                return GoTime.Zero;
            default:
                throw Mismatch(ref reader, goType);
        }
    }

    /// <summary>Truncates a number. A value out of range becomes the smallest integer, as in Go on x86-64.</summary>
    private static long Truncated(double number) =>
        number is >= long.MinValue and < -(double)long.MinValue ? (long)number : long.MinValue;

    /// <summary>Reads bytes in base64 or as an array of numbers, or null.</summary>
    public static byte[]? Bytes(ref Utf8JsonReader reader, string goType)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.Null:
                return null;
            case JsonTokenType.String:
                return GoBase64.Decode(JsonText.Utf8(ref reader));
            default:
                return List(ref reader, goType, Unsigned8)?.ToArray();
        }
    }

    private static byte Unsigned8(ref Utf8JsonReader reader) =>
        reader.TokenType switch
        {
            JsonTokenType.Null => 0,
            JsonTokenType.Number when reader.TryGetByte(out var value) => value,
            _ => throw NumberMismatch(ref reader, "uint8"),
        };

    /// <summary>Reads a record. Null becomes the empty record.</summary>
    public static T Record<T>(ref Utf8JsonReader reader)
        where T : IJsonRecord<T> => T.ReadJson(ref reader);

    /// <summary>Any value, as a tree; all numbers are floating point, as in Go.</summary>
    public static object? Dynamic(ref Utf8JsonReader reader)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.Null:
                return null;
            case JsonTokenType.True:
                return true;
            case JsonTokenType.False:
                return false;
            case JsonTokenType.String:
                return JsonText.Read(ref reader);
            case JsonTokenType.Number:
                return Real(ref reader, "float64");
            case JsonTokenType.StartArray:
                return List(ref reader, "", Dynamic);
            default:
                return Map(ref reader, "", Dynamic);
        }
    }

    /// <summary>An array, or null.</summary>
    public static IReadOnlyList<T>? List<T>(ref Utf8JsonReader reader, string goType, JsonReadValue<T> readElement)
    {
        if (reader.TokenType == JsonTokenType.Null)
        {
            return null;
        }

        if (reader.TokenType != JsonTokenType.StartArray)
        {
            throw Mismatch(ref reader, goType);
        }

        var list = new List<T>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            list.Add(readElement(ref reader));
        }

        return list.ToArray();
    }

    /// <summary>Reads a map, or null. As in Go, the members are merged into the existing map.</summary>
    public static IReadOnlyDictionary<string, T>? Map<T>(
        ref Utf8JsonReader reader,
        string goType,
        JsonReadValue<T> readValue,
        IReadOnlyDictionary<string, T>? present = null
    )
    {
        if (reader.TokenType == JsonTokenType.Null)
        {
            return null;
        }

        ExpectObject(ref reader, goType);
        List<string> keys = [.. present?.Keys ?? []];
        List<T> values = [.. present?.Values ?? []];
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            keys.Add(JsonText.Read(ref reader));
            reader.Read();
            values.Add(readValue(ref reader));
        }

        return WireMap.FromArrays(keys.ToArray(), values.ToArray());
    }

    private static JsonFormatException NumberMismatch(ref Utf8JsonReader reader, string goType) =>
        reader.TokenType == JsonTokenType.Number
            ? JsonFormatException.Mismatch("number " + Encoding.UTF8.GetString(reader.ValueSpan), goType)
            : Mismatch(ref reader, goType);

    private static JsonFormatException Mismatch(ref Utf8JsonReader reader, string goType) =>
        JsonFormatException.Mismatch(
            reader.TokenType switch
            {
                JsonTokenType.StartObject => "object",
                JsonTokenType.StartArray => "array",
                JsonTokenType.String => "string",
                JsonTokenType.Number => "number",
                _ => "bool",
            },
            goType
        );
}
