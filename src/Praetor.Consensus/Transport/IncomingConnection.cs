using System.Buffers;
using System.Threading.Channels;
using Praetor.Consensus.Core;
using Praetor.Consensus.Transport.Messages;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport;

/// <summary>Where the requests of other servers go.</summary>
internal interface IRequestTarget
{
    /// <summary>The current configuration and term, for requests that omit their sender or term.</summary>
    (ServerConfiguration RaftPeers, Term Term) Now { get; }

    /// <summary>Passes a request to the core, and waits if the core's inbox is full.</summary>
    ValueTask ReceiveAsync(RaftMessage request, CancellationToken cancellationToken);

    /// <summary>
    /// The server that last sent entries or heartbeats on the connection has closed it. A reset does not count, because
    /// a firewall can send one while the leader is running.
    /// </summary>
    void LeaderDisconnected(ServerId leader, Term term);

    /// <summary>
    /// Reads a snapshot's bytes from the connection and hands it to the core when it is durable. Completes with the
    /// reply.
    /// </summary>
    ValueTask ReceiveSnapshotAsync(
        SnapshotHead head,
        RaftStreamReader connection,
        PendingReply reply,
        CancellationToken cancellationToken
    );
}

/// <summary>
/// A connection that another server has opened to this one. Requests are handed on as they come, without waiting for
/// the reply to the one before; replies are written in the order of the requests.
/// </summary>
internal sealed class IncomingConnection(Stream stream, MessageCodec codec, IRequestTarget target)
{
    // A leader pipelines 16 batches and some heartbeats. At this limit, the connection stops reading.
    private const int PendingMax = 64;

    private readonly Channel<PendingReply> _pending = Channel.CreateBounded<PendingReply>(
        new BoundedChannelOptions(PendingMax) { SingleReader = true, SingleWriter = true }
    );

    private (ServerId Id, Term Term)? _leader;

    /// <summary>Completes when the connection has ended.</summary>
    /// <exception cref="IOException">The connection failed.</exception>
    /// <exception cref="WireFormatException">The other server sent something that is not Raft.</exception>
    public async Task ServeAsync(CancellationToken stopping)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var writing = WriteRepliesAsync(ending);
        try
        {
            await ReadRequestsAsync(ending.Token);
            if (_leader is { } leader && !stopping.IsCancellationRequested)
            {
                target.LeaderDisconnected(leader.Id, leader.Term);
            }
        }
        catch (WrongServerException)
        {
            // SenderCheck has logged the rejection. The sender reconnects several times a second.
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            // Writing the replies failed. The writing task throws the cause.
        }
        finally
        {
            ending.Cancel();
            await writing;
        }
    }

    private async Task ReadRequestsAsync(CancellationToken stopping)
    {
        var reader = new RaftStreamReader(stream);
        while (await reader.ReadByteAsync(stopping) is { } type)
        {
            var rpc = (RaftRpc)type;
            if (rpc > RaftRpc.RequestPreVote)
            {
                throw new WireFormatException(0, $"a Raft request of type {type}");
            }

            var frame = await reader.ReadFrameAsync(1, stopping);
            var reply = new PendingReply(rpc);
            await _pending.Writer.WriteAsync(reply, stopping);
            var (raftPeers, term) = target.Now;
            if (rpc == RaftRpc.InstallSnapshot)
            {
                _leader = null; // A running leader closes this connection after the snapshot.
                var head = codec.ReadSnapshotHead(frame.Span, raftPeers);
                await target.ReceiveSnapshotAsync(head, reader, reply, stopping);
                continue;
            }

            var request = codec.ReadRequest(rpc, frame.Span, raftPeers, term) with { ReplyTo = reply };
            if (request is RaftMessage.AppendEntries or RaftMessage.Heartbeat)
            {
                _leader = (request.From, request.Term);
            }

            await target.ReceiveAsync(request, stopping);
            if (rpc == RaftRpc.TimeoutNow)
            {
                reply.Reply(request); // It only says that the request has arrived.
            }
        }
    }

    private async Task WriteRepliesAsync(CancellationTokenSource ending)
    {
        var stopping = ending.Token;
        var output = new ArrayBufferWriter<byte>(1024);
        try
        {
            while (await _pending.Reader.WaitToReadAsync(stopping))
            {
                // Everything that is ready goes out with one write.
                while (_pending.Reader.TryPeek(out var next) && (output.WrittenCount == 0 || next.IsCompleted))
                {
                    codec.WriteReply(next.Rpc, await next.WaitAsync(stopping), output);
                    _pending.Reader.TryRead(out _);
                }

                await stream.WriteAsync(output.WrittenMemory, stopping);
                output.ResetWrittenCount();
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // The reader has ended, and reports why.
        }
        catch (IOException)
        {
            // The peer is gone. Cancel the reader, which would not notice while it waits for the core.
            ending.Cancel();
            throw;
        }
    }
}
