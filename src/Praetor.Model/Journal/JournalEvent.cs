using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Journal;

/// <summary>
/// One thing that happened to one object. docs/reference/praetor-api.md lists the fields and actions of each kind.
/// </summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record JournalEvent
{
    /// <summary>The index of the Raft log entry that caused the event.</summary>
    public ulong Index { get; init; }

    /// <summary>The position of the event among the events of the same index, starting at 0.</summary>
    [WireField(OmitEmpty = true)]
    public int Part { get; init; }

    /// <summary>The time at which the leader appended the log entry, by the leader's clock.</summary>
    public GoTime Time { get; init; } = GoTime.Zero;

    /// <summary>
    /// The kind of the changed object, for example <c>key</c>, <c>service</c> or <c>config-entry</c>.
    /// </summary>
    public string Kind { get; init; } = "";

    /// <summary>What happened to the object, for example <c>created</c>, <c>updated</c> or <c>deleted</c>.</summary>
    public string Action { get; init; } = "";

    /// <summary>The key, ID or name of the object. A config entry is named <c>KIND/NAME</c>.</summary>
    public ByteString Name { get; init; }

    /// <summary>The name of the node that the object belongs to.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Node { get; init; } = "";

    /// <summary>The name of the service that the object belongs to.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>The status of a check or member after the event.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Status { get; init; } = "";

    /// <summary>
    /// Up to 1,024 characters of explanation, for example a check's output or the changed fields of an instance.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Detail { get; init; } = "";

    /// <summary>
    /// The accessor ID of the ACL token that made the change. The ID is empty without ACLs, for the servers' own
    /// writes, and under a Consul leader.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string AccessorID { get; init; } = "";

    /// <summary>
    /// The description that the token in <c>AccessorID</c> had at that time. Reading this field needs <c>acl:read</c>.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Author { get; init; } = "";

    /// <summary>The auth method, if the author got its token from a login. Reading this field needs <c>acl:read</c>.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string AuthMethod { get; init; } = "";

    /// <summary>
    /// The identity that the auth method has verified, such as the claim <c>sub</c> of a JWT. Reading this field needs
    /// <c>acl:read</c>.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string Subject { get; init; } = "";

    /// <summary>Whether the journal has kept the values from before and after the change.</summary>
    [WireField(OmitEmpty = true)]
    public bool HasValues { get; init; }

    /// <summary>
    /// The value before the change, if values were kept and requested. The field is absent if the object did not exist.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public JournalValue? Before { get; init; }

    /// <summary>
    /// The value after the change, if values were kept and requested. The field is absent if the object was deleted.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public JournalValue? After { get; init; }
}

/// <summary>One version of a key, or the text of one version of another object.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record JournalValue
{
    /// <summary>The value of a KV entry, or the text of another object.</summary>
    public byte[]? Value { get; init; }

    /// <summary>The flags of a KV entry.</summary>
    public ulong Flags { get; init; }

    /// <summary>Whether the KV entry was locked or had an expiry.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public bool Temporary { get; init; }
}
