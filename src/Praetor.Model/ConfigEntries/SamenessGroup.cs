using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The entry <c>sameness-group</c>: clusters in which equal names mean the same service. The fields are those of Consul's Go client:
/// the free edition refuses the kind, so no recording has one.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record SamenessGroup : ConfigEntryRecord, IConfigEntryRecord<SamenessGroup>
{
    public string Kind { get; init; } = ConfigEntryKinds.SamenessGroup;

    public string Name { get; init; } = "";

    /// <summary>Whether services without a resolver fail over to the members.</summary>
    [JsonField(OmitEmpty = true)]
    public bool DefaultForFailover { get; init; }

    /// <summary>Whether this cluster counts as the first member.</summary>
    [JsonField(OmitEmpty = true)]
    public bool IncludeLocal { get; init; }

    /// <summary>In the order of preference.</summary>
    public IReadOnlyList<SamenessGroupMember>? Members { get; init; }

    public SamenessGroup Normalize() => this;

    public string? Fault() => "sameness-groups are an enterprise-only feature";
}

/// <summary>One cluster of a <see cref="SamenessGroup"/>. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record SamenessGroupMember
{
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";
}
