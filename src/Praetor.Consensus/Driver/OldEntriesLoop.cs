using System.Threading.Channels;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;

namespace Praetor.Consensus.Driver;

/// <summary>
/// Reads entries that a follower lacks and the core no longer holds in memory. Owns a thread, which the disk blocks.
/// </summary>
internal sealed class OldEntriesLoop(SegmentedLog log, CoreInbox inbox, int bytesMax)
{
    // Allows one read for each follower, plus duplicates from retries.
    private const int ReadsMax = 256;

    private readonly Channel<LogRead> _reads = Channel.CreateBounded<LogRead>(
        new BoundedChannelOptions(ReadsMax) { SingleReader = true, SingleWriter = true }
    );

    /// <summary>Never waits. If the queue is full, the core gets an empty result and retries.</summary>
    public void Read(LogRead read)
    {
        if (!_reads.Writer.TryWrite(read))
        {
            inbox.AddInternal(new RaftInput.LogWasRead(read.Peer, read.From, null));
        }
    }

    public async Task RunAsync(CancellationToken stopping)
    {
        while (await _reads.Reader.WaitToReadAsync(stopping))
        {
            while (_reads.Reader.TryRead(out var read))
            {
                var entries = log.Read(read.From, read.LastMax, bytesMax);
                inbox.AddInternal(new RaftInput.LogWasRead(read.Peer, read.From, entries));
            }
        }
    }
}
