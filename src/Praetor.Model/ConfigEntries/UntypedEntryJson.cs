using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Json;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// Writes the JSON of unknown config entry kinds and unknown fields from their msgpack. The msgpack does not say which
/// empty members Consul omits, so all empty members are omitted.
/// </summary>
internal static class UntypedEntryJson
{
    private static readonly string[] Last = ["Meta", "Hash", "CreateIndex", "ModifyIndex"];

    // In msgpack, these fields look like ordinary numbers and strings.
    private static readonly string[] Durations = ["ConnectTimeout", "IdleTimeout", "RequestTimeout", "TTL"];
    private static readonly string[] Times = ["LastTransitionTime", "LegacyCreateTime", "LegacyUpdateTime"];

    /// <summary>Appends an entry: kind and name first and the indexes last, as Consul does.</summary>
    public static void Write(Utf8JsonWriter writer, ConfigEntry entry)
    {
        writer.WriteStartObject();
        writer.WriteString("Kind", entry.Kind);
        if (entry.Content.Has("Name"u8))
        {
            writer.WriteString("Name", entry.Name);
        }

        WriteMembers(writer, entry.Content, static name => name is not ("Kind" or "Name") && !Last.Contains(name));
        WriteMembers(writer, entry.Content, static name => Last.Contains(name));
        writer.WriteEndObject();
    }

    /// <summary>Writes the non-empty fields as members of the open JSON object.</summary>
    public static void WriteMembers(Utf8JsonWriter writer, EncodedRecord fields) =>
        WriteMembers(writer, fields, static _ => true);

    private static void WriteMembers(Utf8JsonWriter writer, EncodedRecord fields, Func<string, bool> isWanted)
    {
        var reader = new MsgPackReader(fields.Encoded);
        Members(writer, ref reader, isWanted);
    }

    private static void Members(Utf8JsonWriter writer, ref MsgPackReader reader, Func<string, bool> isWanted)
    {
        for (var pairs = reader.EnterMap(); pairs > 0; pairs--)
        {
            var name = ReadName(ref reader);
            if (!isWanted(name) || IsEmpty(reader))
            {
                reader.Skip();
                continue;
            }

            writer.WritePropertyName(name);
            Value(writer, name, ref reader);
        }

        reader.Leave();
    }

    /// <summary>
    /// Reads a map key. A few of Consul's maps are keyed by a service name, which is a record with one field.
    /// </summary>
    private static string ReadName(ref MsgPackReader reader)
    {
        if (reader.NextKind == MsgPackKind.Raw)
        {
            return reader.ReadString();
        }

        var name = "";
        for (var pairs = reader.EnterMap(); pairs > 0; pairs--)
        {
            reader.Skip();
            name = reader.ReadString();
        }

        reader.Leave();
        return name;
    }

    private static void Value(Utf8JsonWriter writer, string name, ref MsgPackReader reader)
    {
        switch (reader.NextKind)
        {
            case MsgPackKind.Map:
                writer.WriteStartObject();
                Members(writer, ref reader, static _ => true);
                writer.WriteEndObject();
                break;
            case MsgPackKind.Array:
                writer.WriteStartArray();
                for (var left = reader.EnterArray(); left > 0; left--)
                {
                    Value(writer, name, ref reader);
                }

                reader.Leave();
                writer.WriteEndArray();
                break;
            case MsgPackKind.Raw when Times.Contains(name):
                writer.WriteStringValue(reader.ReadTime().ToString());
                break;
            case MsgPackKind.Whole when Durations.Contains(name):
                writer.WriteStringValue(reader.ReadDuration().ToString());
                break;
            default:
                JsonWrite.Dynamic(writer, MsgPackDynamic.Read(ref reader));
                break;
        }
    }

    /// <summary>
    /// Whether the next value is empty. The reader is passed by value, so the caller's position does not change.
    /// </summary>
    public static bool IsEmpty(MsgPackReader reader)
    {
        switch (reader.NextKind)
        {
            case MsgPackKind.Nil:
                return true;
            case MsgPackKind.Boolean:
                return !reader.ReadBoolean();
            case MsgPackKind.Whole or MsgPackKind.Fraction:
                return reader.ReadDouble() == 0;
            case MsgPackKind.Raw:
                return reader.ReadRaw().IsEmpty;
            case MsgPackKind.Array:
                return reader.EnterArray() == 0;
            default:
                for (var pairs = reader.EnterMap(); pairs > 0; pairs--)
                {
                    reader.Skip();
                    if (!IsEmpty(reader))
                    {
                        return false;
                    }

                    reader.Skip();
                }

                return true;
        }
    }
}
