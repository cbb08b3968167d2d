using System.Text;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;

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

    // Bounds the unwritten pages of a copy, which count against the memory limit of a container.
    private const int SyncBytes = 16 << 20;

    /// <summary>Everything in this directory moves to the Raft directory after the commit.</summary>
    public string Staging => $"{directory}/conversion.tmp";

    public string Backup => $"{directory}/{BackupName}";

    public bool IsCommitted => ReplacedFile.ReadText(disk, Marker, MarkerText.Length) == MarkerText;

    public bool HasConsulStore => disk.FileExists(Bolt) || ListWalFiles().Count > 0;

    /// <summary>A start that fails because Consul's store is missing leaves an empty directory, which is no log.</summary>
    public bool HasOwnLog => disk.List(OwnLog).Count > 0 || HardStateFile.Exists(disk, directory);

    /// <summary>The file that Consul locks. If both stores exist, Consul uses BoltDB.</summary>
    public string StorePath => disk.FileExists(Bolt) ? Bolt : WalMeta;

    private string Bolt => $"{directory}/raft.db";

    private string Wal => $"{directory}/wal";

    private string WalMeta => $"{Wal}/{ConsulStore.WalMetaName}";

    private string OwnLog => SegmentedLog.GetDirectory(directory);

    private string Marker => $"{directory}/peers.json";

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

    /// <summary>Copies Consul's store, and the snapshot that its log continues, which the server will prune.</summary>
    public async ValueTask StageBackupAsync(string? snapshotId, CancellationToken cancellationToken)
    {
        // The backup has a guard of its own, so that Consul does not start on it after a rename.
        var backup = $"{Staging}/{BackupName}";
        disk.CreateDirectory($"{backup}/raft.db");
        if (snapshotId is not null)
        {
            var snapshot = $"snapshots/{snapshotId}";
            disk.CreateDirectory($"{backup}/{snapshot}");
            await CopyAsync($"{directory}/{snapshot}/meta.json", $"{backup}/{snapshot}/meta.json", cancellationToken);
            await CopyAsync($"{directory}/{snapshot}/state.bin", $"{backup}/{snapshot}/state.bin", cancellationToken);
            disk.SyncDirectory($"{backup}/{snapshot}");
            disk.SyncDirectory($"{backup}/snapshots");
        }

        if (disk.FileExists(Bolt))
        {
            await CopyAsync(Bolt, $"{backup}/raft.db.1", cancellationToken);
        }

        if (ListWalFiles() is { Count: > 0 } names)
        {
            disk.CreateDirectory($"{backup}/wal.1");
            foreach (var name in names)
            {
                await CopyAsync($"{Wal}/{name}", $"{backup}/wal.1/{name}", cancellationToken);
            }

            disk.SyncDirectory($"{backup}/wal.1");
        }

        await ReplacedFile.WriteAsync(disk, $"{backup}/README", Encoding.UTF8.GetBytes(BackupWarning));
    }

    public async ValueTask CommitAsync()
    {
        // Without peers.info, Consul would delete the marker unread.
        PeersFile.WriteInfo(disk, directory);
        disk.OpenRead($"{directory}/peers.info").Dispose();

        // An empty directory would be in the way of the new log. The caller has checked HasOwnLog.
        disk.DeleteDirectory(OwnLog);
        disk.SyncDirectory(Staging);
        disk.SyncDirectory(directory);
        await ReplacedFile.WriteAsync(disk, Marker, Encoding.UTF8.GetBytes(MarkerText));
    }

    /// <summary>Completes a committed conversion. It can be repeated after a crash.</summary>
    public void Finish()
    {
        // A killed process may have left a marker that is not durable yet.
        disk.SyncDirectory(directory);
        foreach (var name in disk.List(Staging))
        {
            disk.Rename($"{Staging}/{name}", $"{directory}/{name}");
        }

        disk.SyncDirectory(directory);
        if (!HasOwnLog || disk.List(Backup).Count == 0)
        {
            throw new InvalidDataException($"the files of the interrupted conversion are missing from {Staging}");
        }

        // Consul creates an empty store before it exits at the marker, so either store may exist.
        DeleteStore(Bolt);
        CreateGuard();
        DeleteStore(WalMeta);
        if (disk.List(directory).Contains("wal"))
        {
            // The directory stays, because it may be a mount point.
            ListWalFiles().ForEach(name => disk.Delete($"{Wal}/{name}"));
            disk.SyncDirectory(Wal);
        }

        disk.DeleteDirectory(Staging);
        disk.Delete(Marker);
        disk.SyncDirectory(directory);
    }

    public void CreateGuard()
    {
        disk.CreateDirectory(Bolt);
        disk.SyncDirectory(directory);
    }

    /// <summary>Skips other names, such as the <c>lost+found</c> of a mount point.</summary>
    private List<string> ListWalFiles() =>
        [
            .. disk.List(Wal)
                .Where(static it => it == ConsulStore.WalMetaName || it.EndsWith(".wal", StringComparison.Ordinal)),
        ];

    private async ValueTask CopyAsync(string from, string to, CancellationToken cancellationToken)
    {
        using var source = disk.OpenRead(from);
        using var copy = disk.OpenAppend(to);
        var buffer = new byte[64 << 10];
        while (source.ReadAt(copy.Length, buffer) is > 0 and var count)
        {
            cancellationToken.ThrowIfCancellationRequested();
            copy.Append(buffer.AsSpan(0, count));
            if (copy.Length % SyncBytes == 0)
            {
                await copy.SyncAsync();
            }
        }

        await copy.SyncAsync();
    }

    /// <summary>
    /// A Consul that waits for the lock has the file open already, and would run on it even after a deletion. The file
    /// therefore becomes invalid first. It keeps one byte, because Consul turns an empty file into a new store.
    /// </summary>
    private void DeleteStore(string path)
    {
        if (!disk.FileExists(path))
        {
            return;
        }

        using (var file = disk.OpenAppend(path))
        {
            if (file.Length == 0)
            {
                file.Append([0]);
            }

            file.Truncate(1);
        }

        disk.Delete(path);
    }
}
