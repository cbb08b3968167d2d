using System.Globalization;
using Praetor.Model.Operations;

namespace Praetor.Model.Versions;

/// <summary>The cluster version as the system metadata stores it. The default stands for a missing record.</summary>
/// <remarks>
/// The stored value has three words, such as <c>1 auto 0</c> or <c>0 held here</c>. They share one record so that one
/// log entry changes them together. Every release must be able to read them, so a later release may only append words.
/// </remarks>
/// <param name="Version">One of the <see cref="ClusterVersions"/>.</param>
/// <param name="IsHeld">Whether an operator has forbidden the leader to raise the version.</param>
/// <param name="LoweredAt">The index of the log entry that last lowered the version; 0 if none has.</param>
public readonly record struct VersionRecord(int Version, bool IsHeld, ulong LoweredAt)
{
    public const string MetadataKey = "praetor-cluster-version";

    private const string Held = "held";

    // Stands for the record's own ModifyIndex, which the leader does not know when it proposes the record.
    private const string Here = "here";

    /// <summary>An unreadable record gets a version that no executable supports.</summary>
    public static VersionRecord Read(SystemMetadataEntry? entry)
    {
        if (entry is null)
        {
            return default;
        }

        var loweredAt = entry.ModifyIndex;
        return
            entry.Value.Split(' ') is [var number, var mode, var index, ..]
            && ushort.TryParse(number, CultureInfo.InvariantCulture, out var version)
            && (index == Here || ulong.TryParse(index, CultureInfo.InvariantCulture, out loweredAt))
            ? new VersionRecord(version, mode == Held, loweredAt)
            : new VersionRecord(int.MaxValue, IsHeld: false, LoweredAt: 0);
    }

    /// <summary>Returns the Raft command that replaces this record.</summary>
    public SystemMetadataRequest ChangeTo(int version, bool isHeld)
    {
        var index = version < Version ? Here : LoweredAt.ToString(CultureInfo.InvariantCulture);
        var value = FormattableString.Invariant($"{version} {(isHeld ? Held : "auto")} {index}");
        return new SystemMetadataRequest
        {
            Op = "upsert",
            Entry = new() { Key = MetadataKey, Value = value },
        };
    }
}
