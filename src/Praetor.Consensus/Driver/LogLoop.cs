using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>
/// The only writer of the log. All writes that queued up during one sync share the next sync. The loop has its own
/// thread, because syncs block. It waits while the disk is full, which the core sees as a stalled disk.
/// </summary>
internal sealed partial class LogLoop(
    SegmentedLog log,
    CoreInbox inbox,
    TimeProvider time,
    RaftMetrics metrics,
    ILogger logger
)
{
    // The core makes one write of each of its batches. When the disk is this far behind, the core waits for it; it
    // stops taking requests long before that.
    internal const int WritesMax = 256;

    private static readonly TimeSpan SpacePause = TimeSpan.FromSeconds(1);

    private readonly Channel<LogWrite> _writes = Channel.CreateBounded<LogWrite>(
        new BoundedChannelOptions(WritesMax) { SingleReader = true, SingleWriter = true }
    );

    private bool _isFull;

    public ValueTask WriteAsync(LogWrite write, CancellationToken stopping) =>
        _writes.Writer.WriteAsync(write, stopping);

    /// <exception cref="StorageException">The disk failed; the process must end.</exception>
    public async Task RunAsync(CancellationToken stopping)
    {
        log.DiskFull = full => WaitForSpaceAsync(full, stopping);
        var batch = new List<LogWrite>(WritesMax);
        while (await _writes.Reader.WaitToReadAsync(stopping))
        {
            batch.Clear();
            while (batch.Count < WritesMax && _writes.Reader.TryRead(out var write))
            {
                batch.Add(write);
            }

            using (metrics.LogWrite())
            {
                await log.WriteAsync(batch);
            }

            _isFull = false;
            inbox.AddInternal(new RaftInput.Persisted(batch[^1].Sequence));
        }
    }

    private async ValueTask WaitForSpaceAsync(StorageException full, CancellationToken stopping)
    {
        if (!_isFull)
        {
            _isFull = true;
            LogFull(logger, full.Message);
        }

        await Task.Delay(SpacePause, time, stopping);
    }

    [LoggerMessage(
        LogLevel.Error,
        "The disk is full: {Reason}. Writes are blocked until you free some space. No acknowledged write is lost"
    )]
    private static partial void LogFull(ILogger logger, string reason);
}
