using System.Buffers;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Praetor.Foundation.Wire;

namespace Praetor.Cli.Snapshots;

/// <summary>
/// Converts any msgpack value to JSON. The result is as close to Go's output as is possible without the record's type.
/// </summary>
/// <remarks>
/// The old msgpack format has one type for strings and bytes, so the type is guessed. A time in Go's binary encoding
/// becomes a timestamp, and the field <c>IP</c> becomes an address. Other bytes become base64 unless they are readable
/// text.
/// </remarks>
internal static class RecordJson
{
    private const string AddressField = "IP";

    /// <exception cref="WireFormatException">The bytes are not valid msgpack.</exception>
    public static void Write(Utf8JsonWriter json, ref MsgPackReader reader, string field = "")
    {
        switch (reader.NextKind)
        {
            case MsgPackKind.Nil:
                reader.TryReadNil();
                json.WriteNullValue();
                break;
            case MsgPackKind.Boolean:
                json.WriteBooleanValue(reader.ReadBoolean());
                break;
            case MsgPackKind.Whole when reader.IsNextUInt64:
                json.WriteNumberValue(reader.ReadUInt64());
                break;
            case MsgPackKind.Whole:
                json.WriteNumberValue(reader.ReadInt64());
                break;
            case MsgPackKind.Fraction:
                WriteFraction(json, reader.ReadDouble());
                break;
            case MsgPackKind.Raw:
                WriteRaw(json, reader.ReadRaw(), field);
                break;
            case MsgPackKind.Array:
                json.WriteStartArray();
                for (var left = reader.EnterArray(); left > 0; left--)
                {
                    Write(json, ref reader);
                }

                reader.Leave();
                json.WriteEndArray();
                break;
            default:
                WriteMap(json, ref reader);
                break;
        }
    }

    private static void WriteMap(Utf8JsonWriter json, ref MsgPackReader reader)
    {
        json.WriteStartObject();
        for (var left = reader.EnterMap(); left > 0; left--)
        {
            var name = ReadName(ref reader);
            json.WritePropertyName(name);
            Write(json, ref reader, name);
        }

        reader.Leave();
        json.WriteEndObject();
    }

    /// <summary>Some gateway maps have records as keys. The JSON of such a key becomes the property name.</summary>
    private static string ReadName(ref MsgPackReader reader)
    {
        if (reader.NextKind == MsgPackKind.Raw)
        {
            return reader.ReadString();
        }

        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer);
        Write(json, ref reader);
        json.Flush();
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static void WriteRaw(Utf8JsonWriter json, ReadOnlySpan<byte> value, string field)
    {
        if (GoTime.TryRead(value, out var time))
        {
            json.WriteStringValue(time.ToString());
        }
        else if (field == AddressField && value.Length is 4 or 16)
        {
            json.WriteStringValue(new IPAddress(value).ToString());
        }
        else if (IsText(value))
        {
            json.WriteStringValue(value);
        }
        else
        {
            json.WriteBase64StringValue(value);
        }
    }

    // JSON cannot represent NaN or infinity.
    private static void WriteFraction(Utf8JsonWriter json, double value)
    {
        if (double.IsFinite(value))
        {
            json.WriteNumberValue(value);
        }
        else
        {
            json.WriteNullValue();
        }
    }

    private static bool IsText(ReadOnlySpan<byte> value)
    {
        foreach (var letter in value)
        {
            if (letter < ' ' && letter is not ((byte)'\t' or (byte)'\n' or (byte)'\r'))
            {
                return false;
            }
        }

        return Utf8.IsValid(value);
    }
}
