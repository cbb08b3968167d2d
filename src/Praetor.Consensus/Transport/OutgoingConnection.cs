using System.Buffers;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Sends requests to another server and reads the replies. The connection is opened on demand, and reopened after a
/// failure. A failure loses the requests in flight, which the core tolerates.
/// </summary>
internal sealed partial class OutgoingConnection(OutgoingOptions options)
{
    // The core pipelines 16 batches, plus a heartbeat for each round of reads. The queue fills up only if the peer does
    // not respond, and further requests are then dropped.
    private const int WaitingMax = 64;

    // The size of one write. Larger messages are written in pieces, so that a slow link shows progress.
    private const int PieceBytes = 256 << 10;
    private const int BufferBytesMin = 4096;

    private static readonly Backoff Reconnects = new(TimeSpan.FromMilliseconds(20), TimeSpan.FromSeconds(1));

    private readonly Channel<RaftMessage> _waiting = Channel.CreateBounded<RaftMessage>(
        new BoundedChannelOptions(WaitingMax) { SingleReader = true, SingleWriter = true }
    );

    // Counts the failed connections since the last reply. Connecting does not reset the count, because a peer that
    // rejects this server may accept the connection and then close it.
    private int _failures;

    // Whether the warning about a wrong server has been logged since the last valid reply.
    private bool _hasWarned;

    private ulong _lastResponseTerm;

    /// <summary>
    /// The term of the last request that the other server has replied to on the open connection; zero if there is none.
    /// </summary>
    public Term LastResponseTerm => new(Volatile.Read(ref _lastResponseTerm));

    /// <summary>Sends a request, unless too many wait already. Called by the core's loop.</summary>
    public void Send(RaftMessage request) => _waiting.Writer.TryWrite(request);

    public async Task RunAsync(CancellationToken stopping)
    {
        while (await _waiting.Reader.WaitToReadAsync(stopping))
        {
            try
            {
                await using var stream = await DialAsync(stopping);
                await IdentifyFollowerAsync(stream, stopping);
                await ExchangeAsync(stream, stopping);
            }
            catch (Exception broken) when (broken is IOException or WireFormatException or TimeoutException)
            {
                LogEnd(broken);
                await DropWaitingAsync(stopping);
            }

            Volatile.Write(ref _lastResponseTerm, 0);
            await Task.Delay(Reconnects.After(++_failures), options.Time, stopping);
        }
    }

    private void LogEnd(Exception cause)
    {
        LogBroken(options.Logger, options.Peer, options.Address, cause.Message);
        if (cause is WrongServerException && !_hasWarned)
        {
            _hasWarned = true;
            LogWrongServer(options.Logger, options.Peer, options.Address, cause.Message);
        }
    }

    /// <summary>
    /// Drops the queued requests, and reports each vote request as denied. If two of three servers split the vote while
    /// the third is down, they can then retry without waiting for it.
    /// </summary>
    private async ValueTask DropWaitingAsync(CancellationToken stopping)
    {
        while (_waiting.Reader.TryRead(out var request))
        {
            if (request is RaftMessage.RequestVote vote)
            {
                var term = vote.IsPreVote ? new Term(vote.Term.Value - 1) : vote.Term;
                await options.ReceiveAsync(
                    new RaftMessage.VoteReply(vote.To, vote.From, term)
                    {
                        IsGranted = false,
                        IsPreVote = vote.IsPreVote,
                    },
                    stopping
                );
            }
        }
    }

    private async ValueTask<Stream> DialAsync(CancellationToken stopping)
    {
        using var timeout = new CancellationTokenSource(StallWatch.StallMax, options.Time);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping, timeout.Token);
        try
        {
            return await options.Dialer.DialAsync(options.Address, ending.Token);
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            throw new TimeoutException("the connection could not be opened in time");
        }
    }

    /// <summary>Entries have a connection of their own, so its first request shows whether it will carry any.</summary>
    private async ValueTask IdentifyFollowerAsync(Stream stream, CancellationToken stopping)
    {
        if (!_waiting.Reader.TryPeek(out var first) || first is not RaftMessage.AppendEntries)
        {
            return;
        }

        using var timeout = new ResettableTimeout(StallWatch.StallMax, options.Time, stopping);
        try
        {
            await OpeningHeartbeat.ExchangeAsync(
                stream,
                options.Codec,
                (first.To, first.Term),
                options.RaftPeers(),
                timeout.Token
            );
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            throw new TimeoutException($"no reply for {StallWatch.StallMax.TotalSeconds} s");
        }
    }

    /// <summary>Writes and reads until one of them fails.</summary>
    private async Task ExchangeAsync(Stream stream, CancellationToken stopping)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var sent = Channel.CreateBounded<RaftMessage>(new BoundedChannelOptions(WaitingMax) { SingleReader = true });
        using var watch = new StallWatch(sent.Reader, ending.Cancel, options.Time);
        var writing = WriteAsync(stream, sent.Writer, watch, ending.Token);
        var reading = ReadAsync(stream, sent.Reader, watch, ending.Token);
        var first = await Task.WhenAny(writing, reading);
        ending.Cancel();
        try
        {
            await Task.WhenAll(writing, reading);
        }
        catch (Exception) when (first.IsFaulted)
        {
            // The second task fails as a result of the first. The first task's exception is thrown below.
        }
        catch (OperationCanceledException) when (watch.IsStalled)
        {
            throw new TimeoutException($"no reply for {StallWatch.StallMax.TotalSeconds} s");
        }

        await first;
    }

    private async Task WriteAsync(
        Stream stream,
        ChannelWriter<RaftMessage> sent,
        StallWatch watch,
        CancellationToken ending
    )
    {
        var output = new ArrayBufferWriter<byte>(BufferBytesMin);
        while (await _waiting.Reader.WaitToReadAsync(ending) && await sent.WaitToWriteAsync(ending))
        {
            // Batch the queued requests into one write. Waiting for room here would deadlock, because only replies make
            // room, and the buffered requests have not been sent yet.
            while (
                output.WrittenCount < PieceBytes && _waiting.Reader.TryPeek(out var request) && sent.TryWrite(request)
            )
            {
                _waiting.Reader.TryRead(out _);
                options.Codec.WriteRequest(request, output);
            }

            var rest = output.WrittenMemory;
            for (; rest.Length > PieceBytes; rest = rest[PieceBytes..])
            {
                await stream.WriteAsync(rest[..PieceBytes], ending);
                watch.Progressed();
            }

            await stream.WriteAsync(rest, ending);
            output.ResetWrittenCount();
            if (output.Capacity > 4 * PieceBytes)
            {
                output = new ArrayBufferWriter<byte>(BufferBytesMin); // One large message must not hold its memory for ever.
            }
        }
    }

    private async Task ReadAsync(
        Stream stream,
        ChannelReader<RaftMessage> sent,
        StallWatch watch,
        CancellationToken ending
    )
    {
        var reader = new RaftStreamReader(stream);
        while (true)
        {
            var frame = await reader.ReadFrameAsync(2, ending);
            if (!sent.TryRead(out var request))
            {
                throw new WireFormatException(0, "a reply without a request");
            }

            watch.Progressed();
            var reply = options.Codec.ReadReply(request, frame.Span, options.RaftPeers(), out var error);
            (_failures, _hasWarned) = (0, false);
            if (reply is not null)
            {
                Volatile.Write(ref _lastResponseTerm, request.Term.Value);
                await options.ReceiveAsync(reply, ending);
            }
            else if (error.Length > 0)
            {
                LogRejected(options.Logger, options.Peer, options.Address, error);
            }
        }
    }

    [LoggerMessage(LogLevel.Debug, "The Raft connection to server {Peer} at {Address} ended: {Reason}")]
    private static partial void LogBroken(ILogger logger, ServerId peer, string address, string reason);

    [LoggerMessage(
        LogLevel.Warning,
        "Server {Peer} is not at {Address}: {Reason}. Replies from that address are ignored. "
            + "Look in `praetor members` for an agent that claims the ID or the address of a server"
    )]
    private static partial void LogWrongServer(ILogger logger, ServerId peer, string address, string reason);

    [LoggerMessage(LogLevel.Warning, "Server {Peer} at {Address} rejected a Raft message: {Error}")]
    private static partial void LogRejected(ILogger logger, ServerId peer, string address, string error);
}

internal sealed record OutgoingOptions
{
    public required ServerId Peer { get; init; }

    /// <summary>The other server's address, as <c>host:port</c>.</summary>
    public required string Address { get; init; }

    /// <summary>Gives the latest configuration; called for each reply.</summary>
    public required Func<ServerConfiguration> RaftPeers { get; init; }

    public required IRaftDialer Dialer { get; init; }

    public required MessageCodec Codec { get; init; }

    /// <summary>Passes a reply to the core, and waits if the core's inbox is full.</summary>
    public required Func<RaftMessage, CancellationToken, ValueTask> ReceiveAsync { get; init; }

    public required TimeProvider Time { get; init; }

    public required ILogger Logger { get; init; }
}
