using Praetor.Consensus.Conversion;
using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>A server's Raft data on disk, after it has been opened, checked and locked.</summary>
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

    /// <summary>The torn write that was truncated from the log. Null if the log was intact.</summary>
    public CutTail? Torn { get; init; }

    /// <summary>Damaged or unrelated files that were skipped, because they are not needed.</summary>
    public IReadOnlyList<string> Skipped { get; init; } = [];

    /// <summary>What was lost, and accepted by the operator; null if nothing was.</summary>
    public string? AcceptedLoss { get; init; }

    /// <remarks>
    /// 1. A directory with Consul's log store is rejected. <see cref="ConsulConversion"/> must run first.
    /// 2. The newest intact snapshot, the segments, the term and the durable index are read. If the log continues a
    ///    restore that the snapshot has replaced (<see cref="StateRestoration"/>), the log is reset.
    /// 3. If durable data is lost, the start fails, unless this is a single server and the operator has accepted the
    ///    loss.
    /// 4. A torn write is truncated from the log.
    /// 5. After a crash, the log may end before the snapshot or contradict it. An empty segment after the snapshot then
    ///    replaces the log. The first start also creates an empty segment, before it writes anything else.
    /// 6. All recovered entries now count as durable. The durable index loop saves that index.
    /// </remarks>
    /// <exception cref="StorageException">
    /// The disk fails, is locked, holds a Consul raft.db, or has lost data.
    /// </exception>
    public static async ValueTask<RaftDisk> OpenAsync(IDisk disk, RaftDiskOptions options)
    {
        var directory = options.DirectoryPath;
        RejectConsulStore(disk, directory);
        disk.CreateDirectory(SegmentedLog.GetDirectory(directory));
        disk.SyncDirectory(directory);
        disk.SyncDirectory("");
        var held = disk.Lock($"{directory}/lock");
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

    private static void RejectConsulStore(IDisk disk, string directory)
    {
        if (new ConversionFiles(disk, directory).HasConsulStore)
        {
            throw new StorageException(
                $"{disk.Description}/{directory} has the Raft log of a Consul server, which has not been converted. "
                    + "See docs/howto/move-from-consul.md"
            );
        }
    }
}
