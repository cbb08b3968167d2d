using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>Everything of a server's group that is on its disk, opened, checked and locked.</summary>
internal sealed class RaftDisk : IDisposable
{
    private readonly IDisposable _lock;

    public RaftDisk(IDisposable held, SegmentedLog log, DurableIndexFile mark, SnapshotStore snapshots)
    {
        (_lock, Log, Mark, Snapshots) = (held, log, mark, snapshots);
    }

    public SegmentedLog Log { get; }

    public DurableIndexFile Mark { get; }

    public SnapshotStore Snapshots { get; }

    public required RecoveredLog Recovered { get; init; }

    /// <summary>The snapshot to restore the state from; null without one.</summary>
    public required SnapshotMeta? NewestSnapshot { get; init; }

    /// <summary>
    /// The rest of an unfinished write, which was cut from the end of the log; null when the log was whole.
    /// </summary>
    public CutTail? Torn { get; init; }

    /// <summary>Damaged files and strays that were skipped, since nothing in them is needed.</summary>
    public IReadOnlyList<string> Skipped { get; init; } = [];

    /// <summary>What was lost, and accepted by the operator; null if nothing was.</summary>
    public string? AcceptedLoss { get; init; }

    /// <remarks>
    /// 1. A folder with Consul's store is refused: we do not read it, and must not vote against the votes that it
    ///    recorded.
    /// 2. The newest whole snapshot, the segments, the term and the durable index are read. Nothing is changed yet, but
    ///    for a log behind a restore that the snapshot has replaced (<see cref="StateRestoration"/>): it is reset.
    /// 3. If something is lost that was durable, the server does not start, unless it is alone and its operator has
    ///    accepted that.
    /// 4. The rest of an unfinished write is cut from the log.
    /// 5. A log that ends before the newest snapshot, or contradicts it (a crash came between the two), is replaced by
    ///    an empty segment behind the snapshot. On the first start an empty segment begins the log, before anything
    ///    else is written.
    /// 6. A server that has never acknowledged anything bootstraps its group, if its options say so: term 1, and the
    ///    configuration as entry 1. A crash during that leaves a term without entries, and the next start does it
    ///    again.
    /// 7. What was read counts as durable from here on; the loop of the durable index saves that.
    /// </remarks>
    /// <exception cref="StorageException">
    /// The disk fails, is locked, holds a Consul raft.db, or has lost data.
    /// </exception>
    public static async ValueTask<RaftDisk> OpenAsync(IDisk disk, RaftDiskOptions options)
    {
        var folder = options.Folder;
        RefuseConsulStore(disk, folder);
        disk.CreateDirectory(SegmentedLog.FolderOf(folder));
        disk.SyncDirectory(folder);
        disk.SyncDirectory("");
        var held = disk.Lock($"{folder}/lock");
        try
        {
            return await new RaftRecovery(disk, options).OpenAsync(held);
        }
        catch
        {
            held.Dispose();
            throw;
        }
    }

    public void Dispose()
    {
        Log.Dispose();
        _lock.Dispose();
    }

    private static void RefuseConsulStore(IDisk disk, string folder)
    {
        // An agent takes over before it gets here, and leaves a directory named raft.db, which is not a log.
        if (disk.FileExists($"{folder}/raft.db") || disk.List(folder).Contains("wal"))
        {
            throw new StorageException(
                $"{disk.Description}/{folder} has the Raft log of a Consul server, which Praetor does not read. "
                    + "See docs/howto/move-from-consul.md"
            );
        }
    }
}
