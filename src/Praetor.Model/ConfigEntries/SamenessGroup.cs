using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The <c>sameness-group</c> config entry lists clusters in which equal names mean the same service. The fields come
/// from Consul's Go client. No recording has this kind, because Consul's free edition rejects it.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record SamenessGroup : ConfigEntryRecord, IConfigEntryRecord<SamenessGroup>
{
    // Each member is a target of every chain that fails over to the group, and a source of each of its intentions.
    private const int MembersMax = 64;

    /// <summary>The kind must be <c>sameness-group</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.SamenessGroup;

    /// <summary>The name by which other config entries refer to the group. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// Whether services without a <c>service-resolver</c> fail over to the group's members. Only one group may set this
    /// field.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public bool DefaultForFailover { get; init; }

    /// <summary>Whether the local cluster counts as the first member.</summary>
    [JsonField(OmitEmpty = true)]
    public bool IncludeLocal { get; init; }

    /// <summary>The clusters of the group, in order of preference. This field is required.</summary>
    public IReadOnlyList<SamenessGroupMember>? Members { get; init; }

    /// <summary>
    /// The names of the members' peerings in the order of preference; the empty name is this cluster.
    /// </summary>
    /// <remarks>
    /// The names are in lower case. Peering lookups ignore case, so two spellings must not count as two members.
    /// </remarks>
    public IEnumerable<string> Clusters() =>
        (IncludeLocal ? [""] : Enumerable.Empty<string>())
            .Concat((Members ?? []).Select(static it => NameCase.Lower(it.Peer)))
            .Distinct(StringComparer.Ordinal);

    /// <inheritdoc/>
    public SamenessGroup Normalize() => this with { Kind = ConfigEntryKinds.SamenessGroup };

    /// <inheritdoc/>
    public string? Fault() =>
        EntryRules.ValidateName(Name)
        ?? (Members is { Count: > 0 } ? null : "sameness groups must have at least one member")
        ?? (Members?.Count > MembersMax ? $"sameness groups can have at most {MembersMax} members" : null)
        ?? EntryRules.ValidateFirst(
            Members,
            (member, at) => EntryRules.After($"Members[{at}]: ", member.Fault() ?? ValidateNoRepeat(member, at))
        )
        ?? EntryRules.ValidateMeta(Meta);

    private string? ValidateNoRepeat(SamenessGroupMember member, int at) =>
        (Members ?? []).Take(at).Any(it => NameCase.Same(it.Peer, member.Peer)) ? "is listed more than once" : null;
}

/// <summary>One cluster of a <see cref="SamenessGroup"/>. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record SamenessGroupMember
{
    /// <summary>
    /// The value <c>default</c> stands for the local cluster. Set either <c>Partition</c> or <c>Peer</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>The name of a cluster peer. The peering does not have to exist yet.</summary>
    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";

    internal string? Fault()
    {
        if (EntryRules.CountSet(Partition, Peer) != 1)
        {
            return "must have exactly one of Partition and Peer";
        }

        if (Partition is not ("" or "default"))
        {
            return "the only Partition is \"default\", this cluster";
        }

        if (Peer.Contains('*', StringComparison.Ordinal))
        {
            return "cannot use wildcard '*' in peer";
        }

        return null;
    }
}
