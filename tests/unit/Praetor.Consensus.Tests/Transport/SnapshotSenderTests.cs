using System.Buffers;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

public sealed class SnapshotSenderTests : IRaftDialer
{
    private static readonly ServerId Follower = new("b");
    private static readonly MessageCodec Codec = new(new ServerId("a"), "a:8300");
    private readonly SimWorld _world = new(1);
    private readonly CoreInbox _inbox = new(new LogMemory(1 << 20, TimeProvider.System));

    /// <summary>Bug: after its snapshot was deleted, a leader took no new one for a waiting follower.</summary>
    [Fact]
    public async Task Missing_snapshot_makes_a_new_one_due()
    {
        var snapshots = new SnapshotStore(new SimDisk(new Random(1)), "raft", 2);
        snapshots.Prepare();
        var sender = new SnapshotSender(snapshots, this, Codec, _inbox, _world, NullLogger.Instance);
        Assert.False(snapshots.IsNewestDamaged);

        await sender.SendAsync(new(Follower, new Term(1)), "b:8300", ServerConfiguration.Empty, CancellationToken.None);

        Assert.True(snapshots.IsNewestDamaged);
    }

    /// <summary>
    /// F8 (docs: the defects our Raft must not have). Each piece takes less than the time without progress that is
    /// allowed, and all together take several times as long.
    /// Bug: a damaged snapshot was sent too, and the follower stored it with a valid checksum.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Snapshot_reaches_a_follower_on_a_slow_link_only_if_it_is_intact(bool isIntact)
    {
        var disk = new SimDisk(new Random(1));
        var snapshots = new SnapshotStore(disk, "raft", 2);
        var sender = new SnapshotSender(snapshots, this, Codec, _inbox, _world, NullLogger.Instance);
        _world.Run(
            async () =>
            {
                var mark = new SnapshotMark(new LogIndex(5), new Term(1), ServerConfiguration.Empty, new LogIndex(1));
                using (var writer = snapshots.Create(mark, _world.GetUtcNow()))
                {
                    writer.State.Write(new byte[2_000_000]);
                    var meta = await writer.CompleteAsync();
                    if (!isIntact)
                    {
                        disk.Corrupt($"raft/snapshots/{meta.Id}/state.bin", 1000);
                    }
                }

                await sender.SendAsync(
                    new SnapshotSend(Follower, new Term(1)),
                    "b:8300",
                    ServerConfiguration.Empty,
                    CancellationToken.None
                );
            },
            TimeSpan.FromMinutes(5)
        );

        Assert.True(_world.Now > 3 * StallWatch.StallMax);
        Assert.True(_inbox.TryTake(out var input));
        Assert.Equal(isIntact, Assert.IsType<RaftInput.SnapshotSent>(input).IsDelivered);
        Assert.Equal(!isIntact, snapshots.IsNewestDamaged);
    }

    ValueTask<Stream> IRaftDialer.DialAsync(string address, CancellationToken cancellationToken)
    {
        var reply = new ArrayBufferWriter<byte>();
        new MessageCodec(Follower, "b:8300").WriteReply(
            RaftRpc.InstallSnapshot,
            new RaftMessage.AppendReply(Follower, new ServerId("a"), new Term(1))
            {
                IsSuccess = true,
                Index = new LogIndex(5),
                LastLog = new LogIndex(5),
            },
            reply
        );
        return ValueTask.FromResult<Stream>(new SlowFollower(_world, reply.WrittenSpan.ToArray()));
    }

    /// <summary>Takes 6 s for each write. It repeats its reply, whose fields also suit the opening heartbeat.</summary>
    private sealed class SlowFollower(SimWorld world, byte[] reply) : MemoryStream(reply)
    {
        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await Task.Delay(TimeSpan.FromSeconds(6), world, cancellationToken);
            Position = 0;
        }
    }
}
