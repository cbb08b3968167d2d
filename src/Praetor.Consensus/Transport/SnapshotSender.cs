using System.Buffers;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Snapshots;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Sends each snapshot over a separate connection. The timeout applies to stalls, not to the whole transfer.
/// </summary>
internal sealed partial class SnapshotSender(
    SnapshotStore snapshots,
    IRaftDialer dialer,
    MessageCodec codec,
    CoreInbox inbox,
    TimeProvider time,
    ILogger logger
)
{
    private const int PieceBytes = 256 << 10;

    // The follower writes the whole snapshot to its disk and restores its state from it before it replies.
    private static readonly TimeSpan ReplyMax = TimeSpan.FromMinutes(10);

    /// <param name="send">The follower.</param>
    /// <param name="address">The follower's address, or null if it is unknown.</param>
    /// <param name="raftPeers">Used to validate the sender of the reply.</param>
    /// <param name="stopping">Ends the transfer.</param>
    public async Task SendAsync(
        SnapshotSend send,
        string? address,
        ServerConfiguration raftPeers,
        CancellationToken stopping
    )
    {
        SnapshotMeta? newest = null;
        var isInstalled = false;
        try
        {
            newest = snapshots.FindToSend();
            isInstalled = address is not null && await ShipAsync(send, address, raftPeers, newest, stopping);
        }
        catch (Exception broken)
            when (broken is IOException or WireFormatException or StorageException
                || (broken is OperationCanceledException && !stopping.IsCancellationRequested)
            )
        {
            LogSnapshotBroken(logger, newest?.Id ?? "", send.Peer, address ?? "", broken.Message);
        }
        finally
        {
            inbox.AddInternal(new RaftInput.SnapshotSent(send.Peer, newest?.Index ?? default, isInstalled));
        }
    }

    private async Task<bool> ShipAsync(
        SnapshotSend send,
        string address,
        ServerConfiguration raftPeers,
        SnapshotMeta meta,
        CancellationToken stopping
    )
    {
        var began = time.GetTimestamp();
        using var timeout = new ResettableTimeout(StallWatch.StallMax, time, stopping);
        using var state = snapshots.OpenVerified(meta);
        await using var stream = await dialer.DialAsync(address, timeout.Token);
        await OpeningHeartbeat.ExchangeAsync(stream, codec, (send.Peer, send.Term), raftPeers, timeout.Token);
        timeout.Restart(StallWatch.StallMax);
        LogSnapshotBegins(logger, meta.Id, meta.Size, send.Peer, address);
        var head = new ArrayBufferWriter<byte>();
        codec.WriteSnapshotHead(meta.ToMark(), send, meta.Size, head);
        await stream.WriteAsync(head.WrittenMemory, timeout.Token);
        var piece = new byte[PieceBytes];
        for (int read; (read = state.Read(piece)) > 0; )
        {
            timeout.Restart(StallWatch.StallMax);
            await stream.WriteAsync(piece.AsMemory(0, read), timeout.Token);
        }

        timeout.Restart(ReplyMax);
        var frame = await new RaftStreamReader(stream).ReadFrameAsync(2, timeout.Token);
        var isInstalled = codec.ReadSnapshotReply(frame.Span, send.Peer, raftPeers);
        LogSnapshotSent(logger, meta.Id, send.Peer, isInstalled, time.GetElapsedTime(began).TotalSeconds);
        return isInstalled;
    }

    [LoggerMessage(
        LogLevel.Information,
        "Sending snapshot {Id} of {Size} bytes to server {Peer} at {Address}, which needs entries that are no longer in the log"
    )]
    private static partial void LogSnapshotBegins(ILogger logger, string id, long size, ServerId peer, string address);

    [LoggerMessage(
        LogLevel.Information,
        "Snapshot {Id} was sent to server {Peer}: installed {IsInstalled}, after {Seconds:F1} s"
    )]
    private static partial void LogSnapshotSent(
        ILogger logger,
        string id,
        ServerId peer,
        bool isInstalled,
        double seconds
    );

    [LoggerMessage(
        LogLevel.Warning,
        "Snapshot {Id} could not be sent to server {Peer} at {Address}, will retry: {Reason}"
    )]
    private static partial void LogSnapshotBroken(
        ILogger logger,
        string id,
        ServerId peer,
        string address,
        string reason
    );
}
