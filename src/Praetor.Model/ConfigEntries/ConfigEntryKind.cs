using System.Text.Json;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Json;

namespace Praetor.Model.ConfigEntries;

/// <summary>What can be done with the entries of one kind, whatever its record is.</summary>
public abstract class ConfigEntryKind(string name)
{
    public string Name { get; } = name;

    /// <summary>Reads an entry from a file or a client's body.</summary>
    /// <param name="text">The text as a tree, without the kind.</param>
    /// <param name="errors">What is wrong with it.</param>
    public abstract ConfigEntry Read(ObjectNode text, out DecodeErrors errors);

    /// <summary>Returns the config entry as the record of its kind.</summary>
    /// <exception cref="WireFormatException">A peer has sent fields of other types.</exception>
    public abstract object Decode(ConfigEntry entry);

    /// <summary>The entry as it is stored, with its hash.</summary>
    /// <exception cref="WireFormatException">A peer has sent fields of other types.</exception>
    public abstract ConfigEntry Normalize(ConfigEntry entry);

    /// <summary>Why a normalized entry is not allowed, in Consul's words; null if it is.</summary>
    public abstract string? FaultOf(ConfigEntry entry);

    /// <summary>
    /// Whether a field that the record of the kind does not have is set, and so would be shown beside the others.
    /// </summary>
    public abstract bool HasUnknownFields(ConfigEntry entry);

    /// <summary>Appends the entry as Consul shows it.</summary>
    public abstract void WriteJson(Utf8JsonWriter writer, ConfigEntry entry);
}

/// <summary>A kind with its record.</summary>
internal sealed class ConfigEntryKind<T>(string name) : ConfigEntryKind(name)
    where T : class, IConfigEntryRecord<T>
{
    public override ConfigEntry Read(ObjectNode text, out DecodeErrors errors) =>
        ConfigEntry.Of(Name, WeakDecoder.Read<T>(text, out errors, IsEmptyAndUnsupported));

    private bool IsEmptyAndUnsupported(ObjectEntry field) =>
        UnsupportedFields.Has(Name, field.Key) && UnsupportedFields.IsEmpty(field.Value);

    public override object Decode(ConfigEntry entry) => entry.As<T>();

    public override ConfigEntry Normalize(ConfigEntry entry)
    {
        var record = entry.As<T>();
        var content = entry.Content.WithChanges(
            EncodedRecord.Of(record),
            EncodedRecord.Of(record.Normalize()),
            addMissing: true
        );
        return (entry with { Content = content }).WithHash();
    }

    public override string? FaultOf(ConfigEntry entry) => entry.As<T>().Fault();

    public override bool HasUnknownFields(ConfigEntry entry) =>
        !UntypedEntryJson.IsEmpty(new MsgPackReader(UnknownFieldsOf(entry).Encoded));

    private static EncodedRecord UnknownFieldsOf(ConfigEntry entry) =>
        entry.Content.Without(EncodedRecord.Of(entry.As<T>()));

    public override void WriteJson(Utf8JsonWriter writer, ConfigEntry entry)
    {
        var record = entry.As<T>();
        var others = UnknownFieldsOf(entry);
        if (others == EncodedRecord.Empty)
        {
            record.WriteJson(writer);
            return;
        }

        // Fields of a newer Consul: a client that changes an entry sends all of it back, and would lose them.
        using var known = JsonDocument.Parse(GoJson.Encode(record, GoJson.Compact), GoJson.Stored);
        writer.WriteStartObject();
        foreach (var member in known.RootElement.EnumerateObject())
        {
            member.WriteTo(writer);
        }

        UntypedEntryJson.WriteMembers(writer, others);
        writer.WriteEndObject();
    }
}
