using System.Buffers;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>
/// What fails in one connection either costs that connection, or ends the node: it never runs on half connected.
/// </summary>
public sealed class RaftTransportTests
{
    private static readonly ServerId Me = new("a");
    private static readonly MessageCodec Codec = new(Me, "a:8300");
    private readonly SimWorld _world = new(1);
    private readonly CoreInbox _inbox = new(new LogMemory(1 << 20, TimeProvider.System));
    private readonly List<RaftMessage.VoteReply> _granted = [];

    [Fact]
    public void Unexpected_exception_in_one_connection_stops_the_whole_transport()
    {
        var raftPeers = new ServerConfiguration([Server("b"), Server("c")]);
        var transport = NewTransport(new BrokenDialer(), new MemoryDisk());
        _world.Run(
            async () =>
            {
                using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(1), _world);
                var running = transport.RunAsync(stop.Token);
                foreach (var server in raftPeers.Servers)
                {
                    transport.Send(new RaftMessage.Heartbeat(Me, server.Id, new Term(1)) { Round = 1 }, raftPeers);
                }

                await Assert.ThrowsAsync<InvalidOperationException>(() => running);
                Assert.False(stop.IsCancellationRequested, "The transport ran on until it was stopped.");
            },
            TimeSpan.FromMinutes(2)
        );
    }

    [Theory]
    [InlineData(true, true, 0, 1)]
    [InlineData(true, false, 1, 0)]
    [InlineData(false, false, 0, 0)]
    [InlineData(false, true, 0, 1)]
    public void Living_server_that_does_not_know_pre_vote_counts_as_granting_it(
        bool isAlive,
        bool supportsPreVote,
        int granted,
        int dialled
    )
    {
        var raftPeers = new ServerConfiguration([Server("b")]);
        var dialer = new CountingDialer();
        var peers = new OnePeer(new RaftPeer("b:8300", isAlive, supportsPreVote));
        var transport = NewTransport(dialer, new MemoryDisk(), peers);
        _world.Run(
            async () =>
            {
                using var stop = new CancellationTokenSource(TimeSpan.FromMilliseconds(10), _world);
                var running = transport.RunAsync(stop.Token);
                var vote = new RaftMessage.RequestVote(Me, new ServerId("b"), new Term(2))
                {
                    LastLog = new LogIndex(1),
                    LastLogTerm = new Term(1),
                    IsPreVote = true,
                    IsTransfer = false,
                };
                transport.Send(vote, raftPeers);
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromMinutes(1)
        );
        Assert.Equal((granted, dialled), (_granted.Count, dialer.Count));
        Assert.All(
            _granted,
            static reply => Assert.True(reply is { IsPreVote: true, IsGranted: true, From.Value: "b" })
        );
    }

    /// <summary>
    /// The kernel of a killed leader closes an idle connection without a reset, which lets the follower start an early
    /// election.
    /// </summary>
    [Fact]
    public void Leader_keeps_a_spare_connection_and_sends_one_heartbeat_per_term_on_it()
    {
        var raftPeers = new ServerConfiguration([Server("b")]);
        var follower = new AcknowledgingFollower();
        var transport = NewTransport(follower, new MemoryDisk());
        _world.Run(
            async () =>
            {
                using var stop = new CancellationTokenSource();
                var running = transport.RunAsync(stop.Token);
                foreach (var term in new ulong[] { 1, 1, 1, 2, 2 })
                {
                    transport.Send(
                        new RaftMessage.Heartbeat(Me, new ServerId("b"), new Term(term)) { Round = 1 },
                        raftPeers
                    );
                    await Task.Delay(TimeSpan.FromMilliseconds(500), _world);
                }

                stop.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromMinutes(1)
        );

        Assert.Equal([2, 5], follower.Connections.Select(static it => it.Heartbeats).Order());
    }

    [Fact]
    public async Task Unreadable_snapshot_directory_fails_only_the_transfer()
    {
        var sender = NewSender(new BrokenDialer(), new UnreadableDisk());
        await sender.SendAsync(
            new SnapshotSend(new ServerId("b"), new Term(1)),
            "b:8300",
            ServerConfiguration.Empty,
            CancellationToken.None
        );
        Assert.True(_inbox.TryTake(out var input));
        Assert.False(Assert.IsType<RaftInput.SnapshotSent>(input).IsDelivered);
    }

    private static RaftServer Server(string id) => new(new ServerId(id), $"{id}:8300", Suffrage.Voter);

    private SnapshotSender NewSender(IRaftDialer dialer, IDisk disk) =>
        new(new SnapshotStore(disk, "raft", 2), dialer, Codec, _inbox, _world, NullLogger.Instance);

    private RaftTransport NewTransport(IRaftDialer dialer, IDisk disk, IRaftPeers? peers = null) =>
        new(
            new TransportOptions
            {
                Dialer = dialer,
                Peers = peers,
                Codec = Codec,
                Snapshots = NewSender(dialer, disk),
                LeaderProbe = new LeaderProbe(dialer, _inbox.AddInternal, _world, NullLogger.Instance),
                ReceiveAsync = (_, _) => ValueTask.CompletedTask,
                Granted = reply => _granted.Add((RaftMessage.VoteReply)reply),
                Threads = new SimLoops(_world),
                Time = _world,
                Logger = NullLogger.Instance,
            }
        );

    /// <summary>Has a bug that shows with one server; the other cannot be reached.</summary>
    private sealed class BrokenDialer : IRaftDialer
    {
        public ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken) =>
            address == "b:8300" ? throw new InvalidOperationException("a bug") : throw new IOException("unreachable");
    }

    private sealed class CountingDialer : IRaftDialer
    {
        public int Count { get; private set; }

        public ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken)
        {
            Count++;
            throw new IOException("unreachable");
        }
    }

    private sealed class AcknowledgingFollower : IRaftDialer
    {
        public List<AcknowledgingStream> Connections { get; } = [];

        public ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken)
        {
            Connections.Add(new AcknowledgingStream());
            return ValueTask.FromResult<Stream>(Connections[^1]);
        }
    }

    /// <summary>Takes each write for one heartbeat, and acknowledges it.</summary>
    private sealed class AcknowledgingStream : MemoryStream
    {
        private TaskCompletionSource<bool> _written = new();

        public int Heartbeats { get; private set; }

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            Heartbeats++;
            _written.SetResult(true);
            return ValueTask.CompletedTask;
        }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await CancellableWait.WaitAsync(_written, cancellationToken);
            _written = new();
            var reply = new RaftMessage.HeartbeatReply(new ServerId("b"), Me, new Term(1))
            {
                IsSuccess = true,
                Round = 1,
            };
            var bytes = new ArrayBufferWriter<byte>();
            new MessageCodec(reply.From, "b:8300").WriteReply(RaftRpc.AppendEntries, reply, bytes);
            bytes.WrittenMemory.CopyTo(buffer);
            return bytes.WrittenCount;
        }
    }

    private sealed class OnePeer(RaftPeer peer) : IRaftPeers
    {
        public RaftPeer? Find(ServerId server, string? address) => peer;
    }

    private sealed class UnreadableDisk : IDisk
    {
        public string Description => "unreadable";

        public void CreateDirectory(string path) => throw Failure;

        public bool FileExists(string path) => throw Failure;

        public IReadOnlyList<string> List(string path) => throw Failure;

        public IDiskFile OpenAppend(string path) => throw Failure;

        public IDiskFile OpenRead(string path) => throw Failure;

        public void Delete(string path) => throw Failure;

        public void DeleteDirectory(string path) => throw Failure;

        public void Rename(string source, string destination) => throw Failure;

        public void SyncDirectory(string path) => throw Failure;

        public IDisposable Lock(string path) => throw Failure;

        private static StorageException Failure => new("input/output error");
    }
}
