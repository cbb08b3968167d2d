using Praetor.Consensus.Core;
using Xunit;

namespace Praetor.Consensus.Tests.Core;

/// <summary>
/// A follower of HashiCorp Raft rejects a previous entry that conflicts, and also one that it has only in its snapshot.
/// Its hint is its last index in both cases. <c>GoPartnerTests</c> shows that with a real one.
/// </summary>
public sealed class ConsulFollowerTests
{
    private static readonly RaftInput.SnapshotSent Delivered = new(new ServerId("b"), new LogIndex(10), true);

    /// <summary>
    /// Bug: steps that doubled skipped the entries that matched, into the follower's snapshot, and it never caught up.
    /// </summary>
    [Fact]
    public void Leader_goes_back_one_entry_for_each_rejection_without_waiting_for_a_tick()
    {
        var bench = new CoreBench(term: 3, entryTerms: [1, .. Enumerable.Repeat(3UL, 99)]).Lead();
        for (var previous = 100UL; previous > 50; previous--)
        {
            bench.Reject("b", previous, lastLog: 300);
            Assert.Equal(new LogIndex(previous), bench.Follower("b").Next);
        }
    }

    /// <summary>
    /// Bug: when the reply to the first batch after a snapshot was lost, the leader sent that snapshot again without
    /// end.
    /// </summary>
    [Fact]
    public void Leader_probes_at_the_last_entry_of_a_follower_that_rejects_the_end_of_its_snapshot()
    {
        var bench = SendingSnapshot().Step(Delivered).Reject("b", previous: 10, lastLog: 11);

        Assert.Equal(new LogIndex(11), bench.Only<RaftMessage.AppendEntries>("b").Previous);
        Assert.Equal(ProgressMode.Pipeline, bench.Match("b", 12).Follower("b").Mode);
    }

    /// <summary>
    /// A follower that keeps conflicting entries behind the snapshot takes nothing until a snapshot covers them.
    /// </summary>
    [Fact]
    public void Leader_pauses_after_it_has_delivered_the_same_snapshot_twice()
    {
        var bench = SendingSnapshot().Step(Delivered);
        foreach (var previous in (ulong[])[10, 12, 11, 10])
        {
            bench.Reject("b", previous, lastLog: 300);
        }

        Assert.Equal(ProgressMode.Snapshot, bench.Follower("b").Mode);
        Assert.Empty(bench.Step(Delivered).Sent);
        Assert.Equal(new LogIndex(10), bench.Tick(0.11).Only<RaftMessage.AppendEntries>("b").Previous);
    }

    /// <summary>The leader has a snapshot at 10 and entries 11 and 12; follower b has nothing.</summary>
    private static CoreBench SendingSnapshot()
    {
        var bench = new CoreBench(trailing: 0).Lead().Match("c", 2);
        for (var index = 3UL; index <= 10; index++)
        {
            bench.Propose("x").Persist().Match("c", index);
        }

        var mark = new SnapshotMark(bench.Core.Commit, bench.Core.Term, bench.Core.Configuration, new LogIndex(1));
        bench.Step(new RaftInput.SnapshotTaken(mark)).Propose("y").Propose("z").Persist().Tick(0.11);
        Assert.Equal(ProgressMode.Snapshot, bench.Follower("b").Mode);
        return bench;
    }
}
