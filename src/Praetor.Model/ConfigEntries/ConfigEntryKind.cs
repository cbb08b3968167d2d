using System.Text.Json;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Json;

namespace Praetor.Model.ConfigEntries;

/// <summary>The operations on config entries of one kind, independent of the record type.</summary>
public abstract class ConfigEntryKind(string name)
{
    public string Name { get; } = name;

    /// <summary>
    /// The record of this kind with no field set. Switch on its type where every kind needs a decision. Unlike
    /// <see cref="Decode"/>, this cannot fail for a stored config entry that has fields of the wrong types.
    /// </summary>
    public abstract ConfigEntryRecord EmptyRecord { get; }

    /// <summary>Reads a config entry from a file or a request body.</summary>
    /// <param name="text">The text as a tree, without the kind.</param>
    /// <param name="errors">Receives the decoding errors.</param>
    public abstract ConfigEntry Read(ObjectNode text, out DecodeErrors errors);

    /// <summary>Returns the config entry as the record of its kind.</summary>
    /// <exception cref="WireFormatException">Another agent has sent fields of the wrong types.</exception>
    public abstract object Decode(ConfigEntry entry);

    /// <summary>Returns the config entry as it is stored, with its hash.</summary>
    /// <exception cref="WireFormatException">Another agent has sent fields of the wrong types.</exception>
    public abstract ConfigEntry Normalize(ConfigEntry entry);

    /// <summary>Returns Consul's validation error for a normalized config entry, or null if it is valid.</summary>
    public abstract string? Validate(ConfigEntry entry);

    /// <summary>
    /// Whether the config entry sets a field that its record type lacks, at any depth.
    /// </summary>
    public abstract bool HasUnknownFields(ConfigEntry entry);

    /// <summary>Writes the config entry in Consul's JSON format.</summary>
    public abstract void WriteJson(Utf8JsonWriter writer, ConfigEntry entry);
}

/// <summary>Implements a kind with its record type.</summary>
internal sealed class ConfigEntryKind<T>(string name) : ConfigEntryKind(name)
    where T : ConfigEntryRecord, IConfigEntryRecord<T>, new()
{
    public override ConfigEntryRecord EmptyRecord { get; } = new T();

    public override ConfigEntry Read(ObjectNode text, out DecodeErrors errors) =>
        ConfigEntry.Create(Name, WeakDecoder.Read<T>(text, out errors, IsEmptyAndUnsupported));

    private bool IsEmptyAndUnsupported(ObjectEntry field) =>
        UnsupportedFields.Has(Name, field.Key) && UnsupportedFields.IsEmpty(field.Value);

    public override object Decode(ConfigEntry entry) => entry.As<T>();

    public override ConfigEntry Normalize(ConfigEntry entry)
    {
        var record = entry.As<T>();
        var content = entry.Content.WithChanges(
            EncodedRecord.From(record),
            EncodedRecord.From(record.Normalize()),
            addMissing: true
        );
        return (entry with { Content = content }).WithHash();
    }

    public override string? Validate(ConfigEntry entry) => entry.As<T>().Fault();

    public override bool HasUnknownFields(ConfigEntry entry) =>
        UnknownFields.AreIn(entry.Content.Encoded, EncodedRecord.From(entry.As<T>()).Encoded);

    public override void WriteJson(Utf8JsonWriter writer, ConfigEntry entry)
    {
        var record = entry.As<T>();
        var others = entry.Content.FindUnknownFields<T>();
        if (others == EncodedRecord.Empty)
        {
            record.WriteJson(writer);
            return;
        }

        // Include the fields of a newer Consul. Otherwise a client that reads, edits and writes back would lose them.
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
