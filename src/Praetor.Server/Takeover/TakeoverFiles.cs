using Praetor.Foundation.Storage;
using static System.FormattableString;

namespace Praetor.Server.Takeover;

/// <summary>
/// Sets a Consul server's Raft log and node ID aside. The names in the data directory are the only record of a
/// takeover's progress, so the next start resumes an interrupted takeover. The caller holds the directory's lock.
/// </summary>
public sealed class TakeoverFiles(IDisk disk)
{
    private const string NodeId = "node-id";
    private const string Raft = "raft";
    private const string NextRaft = "raft.next";
    private const string ConsulLog = "raft.db";

    // This marker is inside the Raft directory, so that an operator who deletes that directory can bootstrap again.
    private const string Joining = "joining";

    /// <summary>Whether the directory has Consul's log, or <see cref="SetAside"/> was interrupted.</summary>
    public bool NeedsTakeover => disk.FileExists($"{Raft}/{ConsulLog}") || Has(Raft, "wal") || Has("", NextRaft);

    /// <summary>Whether Consul's files have been set aside, and the new server has not been a voter yet.</summary>
    public bool IsJoining => disk.FileExists($"{Raft}/{Joining}");

    /// <summary>Returns the directory to which Consul's files have been moved.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public string SetAside()
    {
        // Create a directory in place of Consul's log file, so that Consul fails to start. Otherwise Consul would
        // ignore Praetor's log, and vote under the new ID without the entries that this ID has acknowledged.
        disk.CreateDirectory($"{NextRaft}/{ConsulLog}");
        disk.OpenAppend($"{NextRaft}/{Joining}").Dispose();
        disk.SyncDirectory(NextRaft);

        var backup = ChooseBackup();
        disk.CreateDirectory(backup);
        disk.SyncDirectory("");

        // The ID moves first, so that no crash leaves the old ID without its log.
        foreach (var name in FilesToMove())
        {
            disk.Rename(name, $"{backup}/{name}");
            disk.SyncDirectory(backup);
            disk.SyncDirectory("");
        }

        disk.Rename(NextRaft, Raft);
        disk.SyncDirectory("");
        return $"{disk.Description}/{backup}";
    }

    /// <exception cref="StorageException">The disk fails.</exception>
    internal void FinishJoining()
    {
        disk.Delete($"{Raft}/{Joining}");
        disk.SyncDirectory(Raft);
    }

    /// <summary>
    /// Chooses a backup directory without conflicting files. A server that was rolled back to Consul may still have the
    /// backup from an earlier takeover.
    /// </summary>
    private string ChooseBackup()
    {
        for (var number = 1; ; number++)
        {
            var backup = Invariant($"consul-backup-{number}");
            if (!FilesToMove().Any(name => Has(backup, name)))
            {
                return backup;
            }
        }
    }

    private string[] FilesToMove() => Array.FindAll([NodeId, Raft], name => Has("", name));

    private bool Has(string directory, string name) => disk.List(directory).Contains(name);
}
