using System.Buffers;
using Praetor.Consensus.Core;
using Praetor.Consensus.Transport;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>
/// Bug: when a firewall reset and refused the connections of a running leader, its followers elected another leader at
/// once. The old leader served outdated values to default reads for the rest of its lease.
/// </summary>
public sealed class IncomingConnectionTests : IRequestTarget
{
    private static readonly RaftMessage.Heartbeat Heartbeat = new(new ServerId("a"), new ServerId("b"), new Term(3))
    {
        Round = 1,
    };

    private readonly List<(ServerId Leader, Term Term)> _disconnected = [];

    (ServerConfiguration RaftPeers, Term Term) IRequestTarget.Now => (ServerConfiguration.Empty, Heartbeat.Term);

    [Fact]
    public async Task Connection_that_the_leader_closes_starts_the_probe_for_an_early_election()
    {
        await ServeHeartbeatAsync(isReset: false);
        Assert.Equal([(Heartbeat.From, Heartbeat.Term)], _disconnected);
    }

    [Fact]
    public async Task Connection_that_is_reset_does_not_start_the_probe()
    {
        await Assert.ThrowsAsync<IOException>(() => ServeHeartbeatAsync(isReset: true));
        Assert.Empty(_disconnected);
    }

    ValueTask IRequestTarget.ReceiveAsync(RaftMessage request, CancellationToken cancellationToken) =>
        ValueTask.CompletedTask;

    void IRequestTarget.LeaderDisconnected(ServerId leader, Term term) => _disconnected.Add((leader, term));

    ValueTask IRequestTarget.ReceiveSnapshotAsync(
        SnapshotHead head,
        RaftStreamReader connection,
        PendingReply reply,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    private async Task ServeHeartbeatAsync(bool isReset)
    {
        var request = new ArrayBufferWriter<byte>();
        new MessageCodec(Heartbeat.From, "a:8300").WriteRequest(Heartbeat, request);
        await using var stream = new EndingStream(request.WrittenSpan.ToArray(), isReset);
        await new IncomingConnection(stream, new MessageCodec(Heartbeat.To, "b:8300"), this).ServeAsync(
            CancellationToken.None
        );
    }

    private sealed class EndingStream(byte[] content, bool isReset) : MemoryStream(content)
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            isReset && Position == Length
                ? throw new IOException("connection reset by peer")
                : base.ReadAsync(buffer, cancellationToken);
    }
}
