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
                "Saves, restores and shows archives of the servers' state."
            ),
            new("snapshot agent", "Takes backups at an interval", () => new SnapshotAgentCommand()),
            new("snapshot decode", "Shows the records of an archive as JSON", () => new SnapshotDecodeCommand()),
            new("snapshot inspect", "Shows what an archive holds", () => new SnapshotInspectCommand()),
            new("snapshot list", "Lists the backups in a folder or a bucket", () => new SnapshotListCommand()),
            new("snapshot restore", "Restores an archive", () => new SnapshotRestoreCommand()),
            new("snapshot save", "Saves an archive", () => new SnapshotSaveCommand()),
        ];
}
