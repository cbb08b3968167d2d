using System.Globalization;
using System.Text.Json;
using Praetor.Foundation;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Json;

/// <summary>Writes the values that Go formats differently from .NET. The generated codecs call it.</summary>
public static class JsonWrite
{
    /// <summary>Appends bytes in base64, or null.</summary>
    public static void Bytes(Utf8JsonWriter writer, byte[]? value)
    {
        if (value is null)
        {
            writer.WriteNullValue();
            return;
        }

        // Our encoder escapes neither + nor /, so the writer's own base64 is Go's.
        writer.WriteBase64StringValue(value);
    }

    /// <summary>Appends a 32-bit float with the fewest digits that round-trip: 33.33, not 33.33000183105469.</summary>
    /// <exception cref="JsonFormatException">The value is infinite or NaN.</exception>
    public static void Real(Utf8JsonWriter writer, float value) =>
        Real(writer, double.Parse(value.ToString("R", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture));

    /// <summary>
    /// Writes a number as Go does, with the fewest digits that preserve its value. Uses exponent notation if the
    /// magnitude of a nonzero number is below 1e-6 or at least 1e21.
    /// </summary>
    /// <exception cref="JsonFormatException">
    /// The value is infinite or NaN, which JSON cannot represent. Other agents may send such numbers, so this fails the
    /// response and is not a broken invariant.
    /// </exception>
    public static void Real(Utf8JsonWriter writer, double value)
    {
        var text = JsonNumber.Format(value);
        if (writer.Options.Indented)
        {
            // The writer does not put a raw value in a list on its own line. A JsonElement gets a line and keeps its
            // digits.
            using var number = JsonDocument.Parse(text);
            number.RootElement.WriteTo(writer);
        }
        else
        {
            writer.WriteRawValue(text, skipInputValidation: true);
        }
    }

    /// <summary>
    /// Appends a tree without a declared type; see <see cref="MsgPackDynamic"/> for what it may hold.
    /// </summary>
    public static void Dynamic(Utf8JsonWriter writer, object? value)
    {
        switch (value)
        {
            // A Consul leader can store such a number. It must not break every list that contains its record.
            case double number when !double.IsFinite(number):
            case null:
                writer.WriteNullValue();
                break;
            case bool boolean:
                writer.WriteBooleanValue(boolean);
                break;
            case long number:
                writer.WriteNumberValue(number);
                break;
            case int number:
                writer.WriteNumberValue(number);
                break;
            case ulong number:
                writer.WriteNumberValue(number);
                break;
            case double number:
                Real(writer, number);
                break;
            case string text:
                writer.WriteStringValue(text);
                break;
            case IReadOnlyDictionary<string, object?> map:
                Map(writer, map, Dynamic);
                break;
            case IReadOnlyList<object?> list:
                List(writer, list, Dynamic);
                break;
            default:
                throw new InvariantException($"{value.GetType()} has no JSON form");
        }
    }

    /// <summary>Appends an array, or null.</summary>
    public static void List<T>(Utf8JsonWriter writer, IReadOnlyList<T>? list, Action<Utf8JsonWriter, T> writeElement)
    {
        if (list is null)
        {
            writer.WriteNullValue();
            return;
        }

        writer.WriteStartArray();
        for (var i = 0; i < list.Count; i++)
        {
            writeElement(writer, list[i]);
        }

        writer.WriteEndArray();
    }

    /// <summary>Appends an object with its members in byte order, or null.</summary>
    public static void Map<T>(
        Utf8JsonWriter writer,
        IReadOnlyDictionary<string, T>? map,
        Action<Utf8JsonWriter, T> writeValue
    )
    {
        if (map is null)
        {
            writer.WriteNullValue();
            return;
        }

        writer.WriteStartObject();
        foreach (var (key, value) in WireMap.From(map))
        {
            writer.WritePropertyName(key);
            writeValue(writer, value);
        }

        writer.WriteEndObject();
    }
}
