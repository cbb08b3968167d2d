using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Consensus.Tests.Core;
using Praetor.Consensus.Tests.Log;
using Praetor.Foundation.Storage;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Consensus.Tests.Driver;

/// <summary>Bug: a leader exited when a joining server needed a damaged entry that a snapshot could replace.</summary>
public sealed class OldEntriesLoopTests
{
    [Fact]
    public void Follower_gets_a_snapshot_instead_of_a_damaged_committed_entry()
    {
        var bench = new CoreBench(entryTerms: [1, 1, 1]).Lead().Persist().Match("b", 4);
        bench.Reject("c", previous: 3, lastLog: 0);

        bench.Step(ReadDamagedLog(Assert.Single(bench.Effects.LogReads)));
        Assert.Empty(bench.Effects.LogReads);
        Assert.True(bench.Effects.IsSnapshotDue);

        var mark = new SnapshotMark(new LogIndex(4), bench.Core.Term, bench.Core.Configuration, new LogIndex(1));
        bench.Step(new RaftInput.SnapshotTaken(mark));
        Assert.Equal("c", Assert.Single(bench.Effects.SnapshotSends).Peer.Value);
    }

    [Fact]
    public void Damaged_uncommitted_entry_stops_the_server()
    {
        var bench = new CoreBench(entryTerms: [1, 1, 1]).Lead().Reject("c", previous: 3, lastLog: 0);

        Assert.Throws<StorageException>(() => ReadDamagedLog(Assert.Single(bench.Effects.LogReads)));
    }

    private static RaftInput ReadDamagedLog(LogRead read)
    {
        var world = new SimWorld(1);
        var disk = new SimDisk(new Random(1));
        var inbox = new CoreInbox(new LogMemory(1 << 20, world));
        Exception? failure = null;
        world.Run(
            async () =>
            {
                using var open = await LogTesting.OpenAsync(disk);
                await open.AppendAsync(LogTesting.Entry(1), LogTesting.Entry(2), LogTesting.Entry(3));
                disk.Corrupt($"raft/log/{Assert.Single(disk.List("raft/log"))}", LogSegment.HeadBytes + 8);
                var loop = new OldEntriesLoop(open.Log, inbox, bytesMax: 1 << 20, NullLogger.Instance);
                loop.Read(read);
                using var stopping = new CancellationTokenSource(TimeSpan.FromSeconds(1), world);
                failure = await Record.ExceptionAsync(() => loop.RunAsync(stopping.Token));
            },
            TimeSpan.FromMinutes(1)
        );

        return inbox.TryTake(out var result) ? result : throw failure!; // The loop has failed if it left no result.
    }
}
