using System.Buffers;
using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Tests.Identity;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

public sealed class OutgoingConnectionTests : IRaftDialer
{
    // How many requests are sent without a reply, and how many more may wait.
    private const int Window = 64;

    private static readonly RaftMessage.Heartbeat Heartbeat = new(new ServerId("a"), new ServerId("b"), new Term(1))
    {
        Round = 1,
    };

    private readonly MessageCodec _codec = new CheckedServer("a", "a:8300").Codec;
    private readonly (DuplexStream Leader, DuplexStream Follower) _ends = DuplexStream.Connect();

    /// <summary>
    /// Bug: after a pause of the follower, the connection counted a full window of requests as sent while they were
    /// still in its buffer, and waited for their replies. The follower then got nothing for ten seconds.
    /// </summary>
    [Fact]
    public async Task Requests_that_waited_during_a_pause_of_the_other_server_are_all_written()
    {
        var replies = Channel.CreateBounded<RaftMessage>(4 * Window);
        var connection = CreateConnection(replies.Writer);
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        Send(connection, Window);
        var running = connection.RunAsync(timeout.Token);
        await ReadRequestsAsync(Window, timeout.Token);
        Send(connection, Window);

        // One reply makes room for one request. It must be written, although the next one has no room yet.
        for (var responded = 0; responded < Window; responded++)
        {
            await ReplyAsync(Heartbeat.To, timeout.Token);
            await replies.Reader.ReadAsync(timeout.Token);
            await ReadRequestsAsync(1, timeout.Token);
        }

        await timeout.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    /// <summary>Bug: Consul at the address of a Praetor server received entries at which it crashed.</summary>
    [Fact]
    public async Task Another_server_at_the_address_receives_a_heartbeat_and_no_entries()
    {
        var connection = CreateConnection(Channel.CreateBounded<RaftMessage>(1).Writer);
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        connection.Send(
            new RaftMessage.AppendEntries(Heartbeat.From, Heartbeat.To, Heartbeat.Term)
            {
                Previous = default,
                PreviousTerm = default,
                Entries = [ConfigurationCodec.FirstEntry(CheckedServer.RaftPeers)],
                LeaderCommit = default,
            }
        );
        var running = connection.RunAsync(timeout.Token);

        await ReadRequestsAsync(1, timeout.Token);
        await ReplyAsync(new ServerId("consul"), timeout.Token);

        Assert.Equal(0, await _ends.Follower.ReadAsync(new byte[1], timeout.Token));
        await timeout.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    ValueTask<Stream> IRaftDialer.DialAsync(string address, CancellationToken cancellationToken) =>
        ValueTask.FromResult<Stream>(_ends.Leader);

    private OutgoingConnection CreateConnection(ChannelWriter<RaftMessage> replies) =>
        new(
            new OutgoingOptions
            {
                Peer = Heartbeat.To,
                Address = "b:8300",
                RaftPeers = static () => CheckedServer.RaftPeers,
                Dialer = this,
                Codec = _codec,
                ReceiveAsync = replies.WriteAsync,
                Time = new TimerClock(),
                Logger = NullLogger.Instance,
            }
        );

    private static void Send(OutgoingConnection connection, int count)
    {
        for (var sent = 0; sent < count; sent++)
        {
            connection.Send(Heartbeat);
        }
    }

    private ValueTask ReadRequestsAsync(int count, CancellationToken cancellationToken)
    {
        var request = new ArrayBufferWriter<byte>();
        _codec.WriteRequest(Heartbeat, request);
        return _ends.Follower.ReadExactlyAsync(new byte[count * request.WrittenCount], cancellationToken);
    }

    private ValueTask ReplyAsync(ServerId responder, CancellationToken cancellationToken)
    {
        var reply = new ArrayBufferWriter<byte>();
        new MessageCodec(responder, "b:8300").WriteReply(
            RaftRpc.AppendEntries,
            new RaftMessage.HeartbeatReply(Heartbeat.To, Heartbeat.From, Heartbeat.Term)
            {
                IsSuccess = true,
                Round = 1,
            },
            reply
        );
        return _ends.Follower.WriteAsync(reply.WrittenMemory, cancellationToken);
    }
}
