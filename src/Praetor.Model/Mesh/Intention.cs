using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Intentions;

namespace Praetor.Model.Mesh;

/// <summary>
/// An intention with both of its ends: a row of the table from before Consul 1.9, and the form in which Consul's methods answer one
/// <see cref="IntentionSource"/> of an entry.
/// </summary>
[WireRecord]
public sealed partial record Intention : IRaftIndexed
{
    /// <summary>Empty unless it was written through the interface that names intentions by ID.</summary>
    public string ID { get; init; } = "";

    public string Description { get; init; } = "";

    public string SourceNS { get; init; } = "";

    public string SourceName { get; init; } = "";

    public string SourcePartition { get; init; } = "";

    public string SourcePeer { get; init; } = "";

    public string SourceSamenessGroup { get; init; } = "";

    public string SourceType { get; init; } = "";

    public string DestinationNS { get; init; } = "";

    public string DestinationName { get; init; } = "";

    public string DestinationPartition { get; init; } = "";

    /// <summary><c>allow</c> or <c>deny</c>; empty if there are permissions.</summary>
    public string Action { get; init; } = "";

    public IReadOnlyList<PermissionRule>? Permissions { get; init; }

    [FieldName("JWT")]
    public JwtRequirement? Jwt { get; init; }

    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    public int Precedence { get; init; }

    public GoTime CreatedAt { get; init; } = GoTime.Zero;

    public GoTime UpdatedAt { get; init; } = GoTime.Zero;

    /// <summary>BLAKE2b-256 of its content, by which the old table was replicated; null without an ID.</summary>
    public byte[]? Hash { get; init; }

    /// <inheritdoc/>
    public ulong CreateIndex { get; init; }

    /// <inheritdoc/>
    public ulong ModifyIndex { get; init; }
}
