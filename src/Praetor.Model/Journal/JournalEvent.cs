using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Journal;

/// <summary>One thing that happened to one object. docs/reference/praetor-api.md lists the fields and actions of each kind.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record JournalEvent
{
    /// <summary>Of the log entry.</summary>
    public ulong Index { get; init; }

    /// <summary>Numbers the events of one log entry, from 0.</summary>
    [WireField(OmitEmpty = true)]
    public int Part { get; init; }

    /// <summary>When the leader appended the entry, by its clock.</summary>
    public GoTime Time { get; init; } = GoTime.Zero;

    /// <summary>One of <see cref="JournalKinds"/>.</summary>
    public string Kind { get; init; } = "";

    public string Action { get; init; } = "";

    /// <summary>A key, the kind and name of a configuration entry with a slash between them, or else the object's ID or name.</summary>
    public ByteString Name { get; init; }

    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Node { get; init; } = "";

    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>Of a check or member, after the event.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Status { get; init; } = "";

    /// <summary>For people: a check's output, the fields of an instance that changed, a policy's name.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Detail { get; init; } = "";

    /// <summary>Of the writer's token. Empty without access control, for the servers' own writes, and under a leader of Consul.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string AccessorID { get; init; } = "";

    /// <summary>The present description of that token, for a caller that may read tokens.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Author { get; init; } = "";

    /// <summary>Whether <see cref="Before"/> and <see cref="After"/> are kept. If so, null there means that the object did not exist.</summary>
    [WireField(OmitEmpty = true)]
    public bool HasValues { get; init; }

    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public JournalValue? Before { get; init; }

    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public JournalValue? After { get; init; }
}

/// <summary>One version of a key, or the text of one version of another object.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record JournalValue
{
    public byte[]? Value { get; init; }

    public ulong Flags { get; init; }
}
