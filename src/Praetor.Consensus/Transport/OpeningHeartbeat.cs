using System.Buffers;
using Praetor.Consensus.Core;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Finds out who listens at a follower's address before a new connection carries entries or a snapshot. A Consul server
/// accepts both from any leader, even if they crash it or replace the log of its own cluster.
/// </summary>
internal static class OpeningHeartbeat
{
    /// <exception cref="IOException">The connection broke, or another server replied.</exception>
    public static async ValueTask ExchangeAsync(
        Stream stream,
        MessageCodec codec,
        (ServerId Follower, Term Term) to,
        ServerConfiguration raftPeers,
        CancellationToken cancellationToken
    )
    {
        var heartbeat = new RaftMessage.Heartbeat(codec.Self, to.Follower, to.Term) { Round = 0 };
        var output = new ArrayBufferWriter<byte>();
        codec.WriteRequest(heartbeat, output);
        await stream.WriteAsync(output.WrittenMemory, cancellationToken);
        // The reader may be discarded with its buffer, because the follower sends nothing until the next request.
        var frame = await new RaftStreamReader(stream).ReadFrameAsync(2, cancellationToken);
        if (codec.ReadReply(heartbeat, frame.Span, raftPeers, out var error) is null)
        {
            throw new IOException($"the server replied: {error}");
        }
    }
}
