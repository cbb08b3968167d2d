using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Transport;
using Praetor.Consensus.Transport.Messages;
using Praetor.Foundation.Storage;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Consensus.Tests.Driver;

public sealed class RequestReceiverTests
{
    private static readonly ServerId Leader = new("b");

    private static readonly RaftView NewServer = new()
    {
        Term = default,
        Role = RaftRole.Follower,
        Leader = null,
        IsReadyLeader = false,
        Commit = default,
        Applied = default,
        LastLog = default,
        LastLogTerm = default,
        Stored = default,
        Snapshot = default,
        SnapshotTerm = default,
        LastContact = null,
        Configuration = ServerConfiguration.Empty,
        ConfigurationIndex = default,
    };

    /// <summary>
    /// Bug: the end of the connection cancelled the reply, and the receiver deleted the snapshot that the core was
    /// adopting.
    /// </summary>
    [Fact]
    public void Received_snapshot_can_still_be_installed_after_its_connection_closes()
    {
        var world = new SimWorld(1);
        var inbox = new CoreInbox(new LogMemory(1 << 20, world));
        var snapshots = new SnapshotStore(new MemoryDisk(), "raft", 2);
        using var metrics = new RaftMetrics(meters: null, world);
        var receiver = new RequestReceiver(inbox, () => NewServer, snapshots, null!, world, metrics); // Snapshots need no transport.
        var mark = new SnapshotMark(new LogIndex(5), new Term(1), ServerConfiguration.Empty, new LogIndex(1));
        world.Run(
            async () =>
            {
                using var ending = new CancellationTokenSource();
                using var bytes = new MemoryStream([1, 2, 3]);
                var reply = new PendingReply(RaftRpc.InstallSnapshot);
                var head = new SnapshotHead(Leader, mark.Term, mark, bytes.Length);
                var writing = reply.WaitAsync(ending.Token).AsTask();
                var receiving = receiver
                    .ReceiveSnapshotAsync(head, new RaftStreamReader(bytes), reply, ending.Token)
                    .AsTask();
                await inbox.WaitAsync(CancellationToken.None);
                Assert.True(inbox.TryTake(out var input));
                var received = Assert.IsType<RaftInput.SnapshotReceived>(input);

                ending.Cancel();
                await Task.Delay(TimeSpan.FromSeconds(1), world);
                Assert.True(writing.IsCanceled);
                Assert.False(receiving.IsCompleted);

                Assert.NotNull(received.Snapshot);
                Assert.NotNull(received.ReplyTo);
                received.Snapshot.Publish();
                received.ReplyTo.Reply(
                    new RaftMessage.AppendReply(new ServerId("a"), Leader, mark.Term)
                    {
                        IsSuccess = true,
                        Index = mark.Index,
                        LastLog = mark.Index,
                    }
                );
                await receiving;
            },
            TimeSpan.FromMinutes(1)
        );

        Assert.Equal(mark.Index, snapshots.FindNewest([])?.Index);
    }
}
