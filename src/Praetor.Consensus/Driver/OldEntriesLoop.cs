using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>
/// Reads entries that a follower lacks and the core no longer holds in memory. Owns a thread, which the disk blocks.
/// </summary>
internal sealed partial class OldEntriesLoop(SegmentedLog log, CoreInbox inbox, int bytesMax, ILogger logger)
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
                inbox.AddInternal(ReadFromDisk(read));
            }
        }
    }

    /// <exception cref="StorageException">An uncommitted entry is unreadable, so this server cannot lead.</exception>
    private RaftInput.LogWasRead ReadFromDisk(LogRead read)
    {
        try
        {
            return new(read.Peer, read.From, log.Read(read.From, read.LastMax, bytesMax));
        }
        catch (StorageException failure) when (read.From <= read.Commit)
        {
            // A snapshot can replace committed entries, so the cluster need not lose its leader.
            LogEntriesUnreadable(logger, read.Peer, failure.Message);
            return new(read.Peer, read.From, null) { LastUnreadable = LogIndex.Min(read.LastMax, read.Commit) };
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "Failed to read old Raft entries for server {Peer}, which will receive a snapshot instead: {Reason}. "
            + "Check this server's disk"
    )]
    private static partial void LogEntriesUnreadable(ILogger logger, ServerId peer, string reason);
}
