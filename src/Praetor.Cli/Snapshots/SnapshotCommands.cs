using Praetor.Cli.Running;

namespace Praetor.Cli.Snapshots;

/// <summary>The entries of the command table below <c>snapshot</c>.</summary>
internal static class SnapshotCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "snapshot",
                "Saves and restores the servers' state",
                "Saves, restores and inspects snapshots, which are backups of the servers' state."
            ),
            new("snapshot agent", "Takes backups at an interval", () => new SnapshotAgentCommand()),
            new("snapshot decode", "Shows the records of a snapshot as JSON", () => new SnapshotDecodeCommand()),
            new("snapshot decrypt", "Decrypts a backup with the recovery key", () => new SnapshotDecryptCommand()),
            new("snapshot inspect", "Summarizes the contents of a snapshot", () => new SnapshotInspectCommand()),
            new("snapshot list", "Lists the backups in a directory or an S3 bucket", () => new SnapshotListCommand()),
            new("snapshot restore", "Restores a snapshot", () => new SnapshotRestoreCommand()),
            new("snapshot save", "Saves a snapshot", () => new SnapshotSaveCommand()),
        ];
}
