using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Xunit;
using static Praetor.Consensus.Tests.Core.CoreBench;

namespace Praetor.Consensus.Tests.Core;

/// <summary>An operator's restore reaches some servers, and the cluster continues without it.</summary>
public sealed class LostRestoreTests
{
    private static readonly ServerId B = new("b");

    /// <summary>
    /// Bug: the server confirmed entries below its snapshot without keeping them, and acknowledged writes were lost.
    /// </summary>
    [Theory]
    [InlineData(2, 2, new ulong[] { 3, 3 })]
    [InlineData(1, 1, new ulong[] { 2, 3 })]
    [InlineData(7, 3, new ulong[0])]
    [InlineData(500, 3, new ulong[] { 3, 3 })]
    [InlineData(501, 3, new ulong[] { 3 })]
    public void Newer_term_entries_below_the_restored_index_are_rejected(ulong previous, ulong term, ulong[] entries)
    {
        var reply = Restored().Receive(Entries("b", 3, previous, term, 0, entries)).Only<RaftMessage.AppendReply>();

        Assert.Equal((false, new Term(2)), (reply.IsSuccess, reply.ContradictedTerm));
    }

    [Fact]
    public void Entries_from_before_the_restore_are_confirmed() =>
        Assert.True(
            Restored().Receive(Entries("b", 3, 1, 1, 0, 2)).Persist().Only<RaftMessage.AppendReply>().IsSuccess
        );

    [Fact]
    public void Snapshot_of_a_later_term_replaces_the_restore_though_its_index_is_lower()
    {
        var bench = Restored();
        bench.Step(Snapshot(bench, leaderTerm: 3, index: 7, term: 3));
        Assert.Single(bench.Effects.Adopted);

        // This server's own snapshot of the restored state was still being written.
        bench.Step(new RaftInput.SnapshotTaken(bench.Core.Snapshot with { Index = new(501), Term = new(2) }));
        bench.Receive(Entries("b", 3, 7, 3, 8, 3));
        Assert.Equal((7UL, 8UL), (bench.Core.Snapshot.Index.Value, bench.Core.Commit.Value));
    }

    [Fact]
    public void InstallSnapshot_is_rejected_if_its_data_was_discarded()
    {
        var bench = Restored();
        bench.Step(Snapshot(bench, leaderTerm: 3, index: 7, term: 3) with { Snapshot = null }).Persist();

        Assert.False(bench.Only<RaftMessage.AppendReply>().IsSuccess);
    }

    /// <summary>Bug: it stayed on disk, and at the next start it replaced the entries of the new leader.</summary>
    [Fact]
    public void Restore_that_arrives_from_a_deposed_leader_is_not_adopted()
    {
        var bench = new CoreBench().Receive(Entries("c", 3, 1, 1, 0, 3)).Persist();

        Assert.Empty(bench.Step(Snapshot(bench, leaderTerm: 2, index: 501, term: 2)).Effects.Adopted);
    }

    [Fact]
    public void Leader_takes_a_snapshot_for_a_follower_with_a_lost_restore_and_sends_it()
    {
        var bench = new CoreBench().Lead().Match("c", 2);
        Assert.True(bench.Receive(Contradiction(bench)).Effects.IsSnapshotDue);
        Assert.Empty(bench.Effects.SnapshotSends);

        bench.Step(new RaftInput.SnapshotTaken(new(new(2), bench.Core.Term, bench.Core.Configuration, new(1))));
        Assert.Equal(B, Assert.Single(bench.Receive(Contradiction(bench)).Effects.SnapshotSends).Peer);
    }

    [Fact]
    public void Leader_steps_down_and_names_the_follower_with_a_lost_restore_if_it_cannot_commit_without_it()
    {
        var bench = new CoreBench().Lead();
        Assert.False(bench.Receive(Contradiction(bench)).Effects.IsSnapshotDue);
        for (var tenth = 0; tenth < 7 && bench.Core.Role is LeaderRole; tenth++)
        {
            bench.Beat("b", 0).Tick(0.1);
        }

        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
        Assert.Equal(B, bench.Effects.BlockingFollower);
    }

    [Fact]
    public void Leader_that_steps_down_does_not_name_a_follower_that_no_longer_responds()
    {
        var bench = new CoreBench().Lead();
        bench.Receive(Contradiction(bench));
        for (var tenth = 0; tenth < 7 && bench.Core.Role is LeaderRole; tenth++)
        {
            bench.Tick(0.1);
        }

        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
        Assert.Null(bench.Effects.BlockingFollower);
    }

    [Fact]
    public void Consistent_read_waits_for_the_first_entry_after_the_restore() =>
        Assert.Equal(new LogIndex(502), Assert.Single(Restored().Step(new ReadRequest()).Beat("b", 1).Ended).Index);

    /// <summary>
    /// The leader of term 2 has entries 1 and 2 committed, and has adopted an archive as snapshot 501. No other server
    /// has it.
    /// </summary>
    private static CoreBench Restored()
    {
        var request = new RestoreRequest(new LogIndex(500));
        return new CoreBench()
            .Lead()
            .Match("b", 2)
            .Step(request)
            .Step(new RaftInput.RestoreReady(request, new StagedSnapshot()))
            .Persist();
    }

    private static RaftInput.SnapshotReceived Snapshot(CoreBench bench, ulong leaderTerm, ulong index, ulong term) =>
        new(B, new Term(leaderTerm), new SnapshotMark(new(index), new(term), bench.Core.Configuration, new(1)))
        {
            Snapshot = new StagedSnapshot(),
        };

    private static RaftMessage.AppendReply Contradiction(CoreBench bench) =>
        new(B, Me, bench.Core.Term)
        {
            IsSuccess = false,
            Index = new LogIndex(1),
            LastLog = new LogIndex(501),
            ContradictedTerm = new Term(1),
        };
}
