using System.Text;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using static System.FormattableString;

namespace Praetor.Consensus.Conversion;

/// <summary>
/// Puts a prepared log in the place of Consul's store. After a crash at any point, Consul either has its whole log or
/// exits. Every path is inside the Raft directory, which may therefore be a mount point or a link.
/// </summary>
/// <remarks>
/// The guard is a directory named <c>raft.db</c>, at which Consul exits. No portable operation replaces a file with a
/// directory, and without either of them Consul would vote with an empty log. The marker bridges that gap. It is a
/// <c>peers.json</c> that is not JSON, at which Consul exits too. Writing the marker commits the conversion.
/// </remarks>
internal sealed class ConversionFiles(IDisk disk, string directory)
{
    private const string BackupName = "consul-backup";
    private const string MarkerText =
        "Praetor is converting this directory. Do not delete this file. Start Praetor to finish the conversion.\n";
    private const string BackupWarning =
        "Do not start Consul on these files in a cluster. The server would vote without the writes that it has\n"
        + "acknowledged since the conversion, and the cluster could lose those writes.\n"
        + "See \"Back to Consul\" in docs/howto/move-from-consul.md. Delete this directory after the migration.\n";

    /// <summary>Everything in this directory moves to the Raft directory after the commit.</summary>
    public string Staging => $"{directory}/conversion.tmp";

    public string Backup => $"{directory}/{BackupName}";

    public bool IsCommitted => ReplacedFile.ReadText(disk, Marker, MarkerText.Length) == MarkerText;

    public bool HasConsulStore => disk.FileExists(Bolt) || HasWal;

    public bool HasOwnLog => disk.List(directory).Contains("log");

    /// <summary>The file that Consul locks. If both stores exist, Consul uses BoltDB.</summary>
    public string StorePath => disk.FileExists(Bolt) ? Bolt : $"{Wal}/{ConsulStore.WalMetaName}";

    private string Bolt => $"{directory}/raft.db";

    private string Wal => $"{directory}/wal";

    private string Marker => $"{directory}/peers.json";

    private bool HasWal => disk.List(Wal).Count > 0;

    /// <summary>Returns why the files do not permit a conversion, or null.</summary>
    public string? Validate()
    {
        if (disk.FileExists(Marker))
        {
            return $"{Marker} requests a recovery. Finish the recovery with Consul, or delete that file";
        }

        if (disk.List(directory).Contains(BackupName))
        {
            return $"{Backup} is left from an earlier conversion. Move it out of the data directory";
        }

        return disk.FileExists(StorePath) ? null : $"{StorePath} is missing";
    }

    /// <summary>Copies the snapshot that Consul's log continues, because the server will prune the original.</summary>
    public async ValueTask StageBackupAsync(string? snapshotId, CancellationToken cancellationToken)
    {
        // The backup has a guard of its own, so that Consul does not start on it after a rename.
        var backup = $"{Staging}/{BackupName}";
        disk.CreateDirectory($"{backup}/raft.db");
        if (snapshotId is not null)
        {
            var snapshot = $"snapshots/{snapshotId}";
            disk.CreateDirectory($"{backup}/{snapshot}");
            await CopyAsync($"{snapshot}/meta.json", cancellationToken);
            await CopyAsync($"{snapshot}/state.bin", cancellationToken);
            disk.SyncDirectory($"{backup}/{snapshot}");
            disk.SyncDirectory($"{backup}/snapshots");
        }

        await ReplacedFile.WriteAsync(disk, $"{backup}/README", Encoding.UTF8.GetBytes(BackupWarning));
    }

    public async ValueTask CommitAsync()
    {
        // Without peers.info, Consul would delete the marker unread.
        PeersFile.WriteInfo(disk, directory);
        disk.OpenRead($"{directory}/peers.info").Dispose();

        disk.SyncDirectory(Staging);
        disk.SyncDirectory(directory);
        await ReplacedFile.WriteAsync(disk, Marker, Encoding.UTF8.GetBytes(MarkerText));
    }

    /// <summary>Completes a committed conversion. It can be repeated after a crash, and deletes no data.</summary>
    public void Finish()
    {
        // A killed process may have left a marker that is not durable yet.
        disk.SyncDirectory(directory);
        foreach (var name in disk.List(Staging))
        {
            disk.Rename($"{Staging}/{name}", $"{directory}/{name}");
        }

        disk.SyncDirectory(directory);
        if (HasWal)
        {
            MoveToBackup("wal");
        }

        if (disk.FileExists(Bolt))
        {
            MoveToBackup("raft.db");
        }

        disk.SyncDirectory(Backup);
        disk.DeleteDirectory(Staging);
        CreateGuard();
        disk.Delete(Marker);
        disk.SyncDirectory(directory);
    }

    public void CreateGuard()
    {
        disk.CreateDirectory(Bolt);
        disk.SyncDirectory(directory);
    }

    private async ValueTask CopyAsync(string path, CancellationToken cancellationToken)
    {
        using var source = disk.OpenRead($"{directory}/{path}");
        using var copy = disk.OpenAppend($"{Staging}/{BackupName}/{path}");
        var buffer = new byte[64 << 10];
        while (source.ReadAt(copy.Length, buffer) is > 0 and var count)
        {
            cancellationToken.ThrowIfCancellationRequested();
            copy.Append(buffer.AsSpan(0, count));
        }

        await copy.SyncAsync();
    }

    /// <summary>
    /// Numbers the backups, because Consul creates an empty store before it exits at the marker. That store must not
    /// replace the real one.
    /// </summary>
    private void MoveToBackup(string name)
    {
        var taken = disk.List(Backup);
        var free = Enumerable.Range(1, taken.Count + 1).Select(it => Invariant($"{name}.{it}")).Except(taken).First();
        disk.Rename($"{directory}/{name}", $"{Backup}/{free}");
    }
}
