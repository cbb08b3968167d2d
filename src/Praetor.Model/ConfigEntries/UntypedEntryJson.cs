using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Json;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The JSON of entries whose kind has no record, and of fields that no record has. It is made from the msgpack alone,
/// which does not say which members Consul leaves out when they are empty, so all empty ones are left out.
/// </summary>
internal static class UntypedEntryJson
{
    private static readonly string[] Last = ["Meta", "Hash", "CreateIndex", "ModifyIndex"];

    // Fields that msgpack does not tell from numbers and texts.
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

    /// <summary>Appends the fields that are not empty as members of the object that was begun.</summary>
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
            var name = NameOf(ref reader);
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
    /// A few maps of Consul have the name of a service as their key, which is a record with one field.
    /// </summary>
    private static string NameOf(ref MsgPackReader reader)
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

    /// <summary>Looks ahead: the reader is a copy.</summary>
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
