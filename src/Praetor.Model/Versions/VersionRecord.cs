using System.Globalization;
using Praetor.Model.Operations;

namespace Praetor.Model.Versions;

/// <summary>The cluster version as the system metadata stores it. The default stands for a missing record.</summary>
/// <remarks>
/// The stored value has three words, such as <c>1 auto 0</c> or <c>0 held here</c>. They share one record so that one
/// log entry changes them together. Every release must be able to read them, so a later release may only append words.
/// At version 0, a fourth word names the Consul release unless that is 1.16, as in <c>0 auto 0 1.22</c>.
/// </remarks>
/// <param name="Level">The features that the servers accept.</param>
/// <param name="IsHeld">Whether an operator has forbidden the leader to raise the version.</param>
/// <param name="LoweredAt">The index of the log entry that last lowered the version; 0 if none has.</param>
public readonly record struct VersionRecord(FeatureLevel Level, bool IsHeld, ulong LoweredAt)
{
    public const string MetadataKey = "praetor-cluster-version";

    private const string Held = "held";

    // Stands for the record's own ModifyIndex, which the leader does not know when it proposes the record.
    private const string Here = "here";

    /// <summary>One of the <see cref="ClusterVersions"/>.</summary>
    public int Version => Level.Version;

    /// <summary>An unreadable record gets a version that no executable supports.</summary>
    public static VersionRecord Read(SystemMetadataEntry? entry)
    {
        if (entry is null)
        {
            return default;
        }

        var loweredAt = entry.ModifyIndex;
        return
            entry.Value.Split(' ') is [var number, var mode, var index, .. var rest]
            && ushort.TryParse(number, CultureInfo.InvariantCulture, out var version)
            && (index == Here || ulong.TryParse(index, CultureInfo.InvariantCulture, out loweredAt))
            ? new VersionRecord(FeatureLevel.FromVersion(version, rest.FirstOrDefault()), mode == Held, loweredAt)
            : new VersionRecord(FeatureLevel.FromVersion(int.MaxValue), IsHeld: false, LoweredAt: 0);
    }

    /// <summary>Returns the Raft command that replaces this record.</summary>
    public SystemMetadataRequest ChangeTo(FeatureLevel level, bool isHeld)
    {
        var index = level < Level ? Here : LoweredAt.ToString(CultureInfo.InvariantCulture);
        var release = level == FeatureLevel.Consul116 ? "" : level.ConsulRelease;
        var value = FormattableString.Invariant($"{level.Version} {(isHeld ? Held : "auto")} {index} {release}");
        return new SystemMetadataRequest
        {
            Op = "upsert",
            Entry = new() { Key = MetadataKey, Value = value.TrimEnd() },
        };
    }
}
