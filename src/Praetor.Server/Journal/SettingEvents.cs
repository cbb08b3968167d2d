using Praetor.Model.Journal;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>The part of <see cref="ChangeEvents"/> for the cluster's settings and the mesh's root certificates. Pure.</summary>
internal static class SettingEvents
{
    private const string KeyPrefix = "praetor-";

    // Only these keys of the system metadata become events, because that table also holds the servers' secret token.
    // An event shows the value, so add a key only if operator:read may see its value.
    private static readonly string[] Names =
    [
        "backup-plan",
        "backups-paused",
        "backup-encryption",
        "recovery-key",
        "external-checks",
        "tokens-revoked-before",
    ];

    public static JournalEvent? FromMetadata(RecordChange change, SystemMetadataEntry entry)
    {
        // During a rotation of the servers' CA, the next recovery key has a suffix after a slash.
        var name = entry.Key.StartsWith(KeyPrefix, StringComparison.Ordinal) ? entry.Key[KeyPrefix.Length..] : "";
        var after = (change.After as SystemMetadataEntry)?.Value;
        return Names.Contains(name.Split('/')[0]) && after != (change.Before as SystemMetadataEntry)?.Value
            ? ChangeEvents.Named(change, JournalKinds.Setting, name, after ?? "")
            : null;
    }

    /// <summary>Every change rewrites all root certificates, so one that keeps its role is no event.</summary>
    public static JournalEvent? FromRoot(RecordChange change, CARoot? before, CARoot? after) =>
        before?.Active == after?.Active
            ? null
            : ChangeEvents.Named(
                change,
                JournalKinds.Setting,
                "mesh-root",
                $"{(after ?? before)?.ID}{(after is { Active: true } ? " is active" : " is not active")}"
            );
}
