using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Serf;

namespace Praetor.Gossip.Pool;

/// <summary>
/// Writes the snapshot in a separate loop, because the pool's loop must not wait for the disk. A disk failure can
/// prevent a rejoin after a restart, but does not stop the pool.
/// </summary>
internal sealed partial class SnapshotLoop(
    string pool,
    SnapshotFile file,
    PoolMetrics metrics,
    TimeProvider time,
    ILogger logger
) : IDisposable
{
    // The limit counts batches of lines, and each step of the pool adds at most one. If the disk falls this far behind,
    // the oldest batches are dropped.
    private const int WaitingMax = 4096;

    private static readonly TimeSpan LogInterval = TimeSpan.FromSeconds(30);

    private readonly RateLimitedLog _failed = new(time, LogInterval);
    private readonly Channel<SnapshotLine[]> _lines = Channel.CreateBounded<SnapshotLine[]>(
        new BoundedChannelOptions(WaitingMax) { SingleReader = true, FullMode = BoundedChannelFullMode.DropOldest }
    );

    /// <summary>Adds lines; never waits.</summary>
    public void Add(IEnumerable<SnapshotLine> lines) => _lines.Writer.TryWrite([.. lines]);

    /// <summary>Writes queued lines until the pool stops, and then syncs the file.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (await _lines.Reader.WaitToReadAsync(stopping))
            {
                Write();
            }
        }
        finally
        {
            // The remaining lines may record that this member has left.
            Write();
            await SyncAsync();
        }
    }

    public void Dispose() => file.Dispose();

    private void Write()
    {
        while (_lines.Reader.TryRead(out var lines))
        {
            try
            {
                using (metrics.SnapshotWrite())
                {
                    file.Append(lines);
                }

                if (file.IsCompactionDue)
                {
                    using (metrics.SnapshotCompaction())
                    {
                        file.Compact();
                    }
                }
            }
            catch (StorageException failure)
            {
                LogFailure(failure);
            }
        }
    }

    private async ValueTask SyncAsync()
    {
        try
        {
            await file.SyncAsync();
        }
        catch (StorageException failure)
        {
            LogFailure(failure);
        }
    }

    private void LogFailure(StorageException failure)
    {
        if (_failed.IsDue(out _))
        {
            LogNotWritten(logger, pool, failure.Message);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "serf: {Pool}: the gossip snapshot cannot be written: {Reason}. After a restart this agent may not "
            + "rejoin its pool by itself; repair the disk"
    )]
    private static partial void LogNotWritten(ILogger logger, string pool, string reason);
}
