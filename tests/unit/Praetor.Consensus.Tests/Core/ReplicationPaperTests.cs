using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Xunit;
using static Praetor.Consensus.Tests.Core.CoreBench;

namespace Praetor.Consensus.Tests.Core;

/// <summary>
/// Replication and commitment, a test for each sentence: sections 5.3 and 5.4.2 of the paper, and raft.md's rules.
/// </summary>
public sealed class ReplicationPaperTests
{
    [Fact] // An idle leader must cost nothing between heartbeats, and a follower must not wait for one to learn what is committed.
    public void Leader_has_nothing_to_do_between_heartbeats_once_all_followers_know_the_commit()
    {
        var bench = new CoreBench().Lead();
        bench.Match("b", 2).Match("c", 2);
        Assert.True(
            bench.Core.Role.TickAt <= bench.Core.Now,
            "the followers do not know yet that entry 2 is committed"
        );
        bench.Tick(0.01);
        Assert.True(bench.Core.Role.TickAt > bench.Core.Now);
    }

    [Fact] // An idle agent must sleep: a leader alone is only woken to notice a disk that does not complete a write.
    public void Single_leader_needs_no_tick_until_its_disk_stall_deadline()
    {
        var bench = new CoreBench(voters: "a").Lead();
        Assert.Equal(TimeSpan.MaxValue, bench.Core.Role.TickAt);

        bench.Propose("x");
        Assert.Equal(bench.Core.Now + bench.Core.Options.DiskStallMax, bench.Core.Role.TickAt);
        bench.Tick(bench.Core.Options.DiskStallMax.TotalSeconds + 0.1);
        Assert.True(bench.Core.IsDiskStalled);
        Assert.True(bench.Core.Role.TickAt > bench.Core.Now, "the next look is not at once");

        bench.Persist();
        Assert.Equal(TimeSpan.MaxValue, bench.Core.Role.TickAt);
    }

    [Fact] // 5.3: The leader appends the command to its log, then issues AppendEntries; its own write runs beside (10.2.1).
    public void Leader_ships_an_entry_before_it_is_on_its_own_disk()
    {
        var bench = new CoreBench().Lead().Match("b", 2).Match("c", 2).Propose("x");
        Assert.NotNull(bench.Write);
        Assert.Equal(["b", "c"], bench.Sent.Cast<RaftMessage.AppendEntries>().Select(append => append.To.Value));
        Assert.Equal(
            (2UL, 2UL),
            (
                bench.Only<RaftMessage.AppendEntries>("b").Previous.Value,
                bench.Only<RaftMessage.AppendEntries>("b").PreviousTerm.Value
            )
        );
    }

    [Fact] // The leader counts itself at its durable index.
    public void Leader_without_followers_commits_only_what_is_on_its_disk()
    {
        var bench = new CoreBench(voters: "a").Lead().Propose("x");
        Assert.Empty(bench.Committed);
        bench.Persist();
        Assert.Equal("x", System.Text.Encoding.UTF8.GetString(Assert.Single(bench.Committed).Data.Span));
    }

    [Fact]
    public void Two_followers_commit_without_the_leaders_disk()
    {
        var bench = new CoreBench().Lead().Match("b", 2).Match("c", 2).Propose("x");
        bench.Match("b", 3);
        Assert.Empty(bench.Committed);
        bench.Match("c", 3);
        Assert.Equal(new LogIndex(3), bench.Core.Commit);
    }

    [Fact] // 5.3: A log entry is committed once the leader has replicated it on a majority of the servers.
    public void Leader_of_five_servers_commits_only_with_three_copies()
    {
        var bench = new CoreBench(voters: "abcde").Tick(2.5);
        bench.Receive(Vote("b", 2, isPreVote: true)).Receive(Vote("c", 2, isPreVote: true)).Persist();
        bench.Receive(Vote("b", 2)).Receive(Vote("c", 2)).Persist();
        bench.Match("b", 2);
        Assert.Equal(default, bench.Core.Commit);
        bench.Match("b", 2).Match("b", 2);
        Assert.Equal(default, bench.Core.Commit);
        bench.Match("e", 2);
        Assert.Equal(new LogIndex(2), bench.Core.Commit);
    }

    [Fact] // 5.4.2: Only log entries from the leader's current term are committed by counting replicas.
    public void Leader_commits_entries_of_earlier_terms_only_with_an_entry_of_its_own_term()
    {
        var bench = new CoreBench(term: 2, entryTerms: [1, 2, 2]).Lead();
        bench.Match("b", 3).Match("c", 3);
        Assert.Equal(default, bench.Core.Commit);
        bench.Match("b", 4);
        Assert.Equal(new LogIndex(4), bench.Core.Commit);
    }

    [Fact] // 5.3: If the follower does not find an entry with the same index and term, it rejects the new entries.
    public void Follower_rejects_entries_after_a_gap_and_reports_its_last_index()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, previous: 5, previousTerm: 1, commit: 5, 1));
        var reply = bench.Only<RaftMessage.AppendReply>();
        Assert.Equal((false, 5UL, 1UL), (reply.IsSuccess, reply.Index.Value, reply.LastLog.Value));
        Assert.Equal(default, bench.Core.Commit);
    }

    [Fact] // 5.3, with the one hint that HashiCorp Raft's response has: where the leader can go on.
    public void Follower_rejects_a_conflict_with_the_last_index_that_can_match()
    {
        var bench = new CoreBench(term: 5, entryTerms: [1, 2, 4, 4]).Receive(Entries("b", 5, 4, 3, 0, 5));
        var reply = bench.Only<RaftMessage.AppendReply>();
        Assert.Equal((false, 2UL), (reply.IsSuccess, reply.LastLog.Value));
    }

    [Fact] // 5.3: A conflicting entry and all that follow it are deleted.
    public void Follower_replaces_conflicting_entries()
    {
        var bench = new CoreBench(term: 3, entryTerms: [1, 2, 2, 2]).Receive(Entries("b", 3, 2, 2, 0, 3));
        Assert.Equal((3UL, 3UL), (bench.Core.Log.Last.Value, bench.Core.Log.LastTerm.Value));
        Assert.IsType<LogOperation.TruncateFrom>(bench.Write!.Operations[0]);
        Assert.Empty(bench.Sent);
        bench.Persist();
        Assert.Equal(
            (true, 3UL),
            (bench.Only<RaftMessage.AppendReply>().IsSuccess, bench.Only<RaftMessage.AppendReply>().Index.Value)
        );
    }

    [Fact] // Truncate only on a real conflict.
    public void Late_message_does_not_truncate_what_came_after_it()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, 1, 1, 1, 1, 1, 1)).Persist();
        Assert.Equal(4UL, bench.Core.Log.Last.Value);
        bench.Receive(Entries("b", 1, 1, 1, 1, 1));
        Assert.Equal(4UL, bench.Core.Log.Last.Value);
        Assert.Null(bench.Write);
        Assert.Equal(2UL, bench.Only<RaftMessage.AppendReply>().Index.Value);
    }

    [Fact] // A follower's commit = min(leader's commit, prev + n).
    public void Follower_commits_only_up_to_the_last_entry_that_the_message_confirms()
    {
        // Entries 2 and 3 of term 2 may not be the leader's: it has only shown that entry 1 matches.
        var bench = new CoreBench(term: 2, entryTerms: [1, 2, 2]).Receive(Entries("b", 3, 1, 1, commit: 3));
        Assert.Equal(new LogIndex(1), bench.Core.Commit);
    }

    [Fact] // Entries durable, then the acknowledgement.
    public void Follower_acknowledges_only_what_is_on_its_disk()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, 1, 1, 1, 1, 1));
        Assert.Empty(bench.Sent);
        Assert.Equal(2, bench.Write!.Operations.Count);
        bench.Persist();
        Assert.Equal(3UL, bench.Only<RaftMessage.AppendReply>().Index.Value);
    }

    [Fact]
    public void Acknowledgement_to_a_deposed_leader_becomes_a_rejection_with_the_new_term()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, 1, 1, 1, 1)).Tick(1.0);
        bench.Receive(AskedBy("c", 2, 2, 1)).Persist();
        var reply = Assert.Single(bench.Sent.OfType<RaftMessage.AppendReply>());
        Assert.Equal(("b", false, 2UL), (reply.To.Value, reply.IsSuccess, reply.Term.Value));
    }

    [Fact]
    public void Batches_are_bounded()
    {
        var bench = new CoreBench().Lead().Match("b", 2);
        for (var n = 0; n < 200; n++)
        {
            bench.StepWithoutFlush(new ProposeRequest(LogEntryType.Command, new byte[10]));
        }

        bench.Tick(0.1);
        Assert.Equal(
            64,
            bench
                .Sent.OfType<RaftMessage.AppendEntries>()
                .Where(append => append.To.Value == "b")
                .Max(append => append.Entries.Count)
        );
    }

    [Fact] // 6.4: A read is confirmed by responses to messages that were sent after it was asked.
    public void Read_is_not_confirmed_by_an_older_response()
    {
        var bench = new CoreBench().Lead().Match("b", 2);
        bench.Step(new ReadRequest());
        var round = bench.Only<RaftMessage.Heartbeat>("b").Round;
        bench.Beat("b", round - 1);
        Assert.Empty(bench.Ended);
        bench.Beat("c", round);
        Assert.Equal((RequestEnd.Confirmed, 2UL), (bench.Ended[0].End, bench.Ended[0].Index.Value));
    }

    [Fact] // 6.4: A follower responds to a read when it has applied the read index, so it must learn that the index is committed.
    public void Read_sends_the_commit_index_to_a_follower_that_lacks_it_and_only_once()
    {
        var bench = new CoreBench().Lead().Match("b", 2);
        Assert.Empty(bench.Sent.OfType<RaftMessage.AppendEntries>());
        Assert.Equal(new LogIndex(2), bench.Step(new ReadRequest()).Only<RaftMessage.AppendEntries>("b").LeaderCommit);
        Assert.Empty(bench.Step(new ReadRequest()).Sent.OfType<RaftMessage.AppendEntries>());
    }

    [Fact] // Bug: each read after a commit sent one more message to a follower that had stopped, until its connection was full.
    public void Reads_send_nothing_more_to_a_follower_that_does_not_respond()
    {
        var bench = new CoreBench().Lead().Match("b", 2).Match("c", 2);
        for (var index = 3UL; index < 10; index++)
        {
            bench.Propose("x").Persist().Match("b", index).Step(new ReadRequest());
            Assert.Equal("b", bench.Only<RaftMessage.AppendEntries>().To.Value);
        }
    }

    [Fact] // Thesis, 4.1: one change at a time, and only after an entry of the own term is committed.
    public void Members_change_one_at_a_time()
    {
        var bench = new CoreBench().Lead();
        var add = new MembershipChange.Put(new RaftServer(new ServerId("d"), "d:8300", Suffrage.Voter));
        bench.Step(new MembershipRequest(add));
        Assert.Equal(RequestEnd.Busy, bench.Ended.Single().End);
        bench.Match("b", 2).Step(new MembershipRequest(add));
        Assert.Equal(4, bench.Core.Configuration.VoterCount);
        bench.Step(new MembershipRequest(new MembershipChange.Remove(new ServerId("b"))));
        Assert.Equal(RequestEnd.Busy, bench.Ended.Single().End);

        // In force from its append: three of four are needed now.
        bench.Persist().Match("b", 3);
        Assert.Equal(new LogIndex(2), bench.Core.Commit);
        bench.Match("c", 3);
        Assert.Equal(new LogIndex(3), bench.Core.Commit);
    }

    [Fact]
    public void Truncated_config_entry_no_longer_applies()
    {
        var bench = new CoreBench(term: 1);
        var add = new ServerConfiguration([
            .. bench.Core.Configuration.Servers,
            new RaftServer(new ServerId("d"), "d:8300", Suffrage.Voter),
        ]);
        var entries = Entries("b", 1, 1, 1, 1, 1);
        bench.Receive(
            entries with
            {
                Entries =
                [
                    entries.Entries[0] with
                    {
                        Type = LogEntryType.Configuration,
                        Data = ConfigurationCodec.Encode(add),
                    },
                ],
            }
        );
        Assert.Equal(4, bench.Core.Configuration.VoterCount);
        bench.Receive(Entries("c", 2, 1, 1, 1, 2));
        Assert.Equal(3, bench.Core.Configuration.VoterCount);
    }

    [Fact]
    public void Entries_of_a_leader_that_contradict_a_committed_entry_are_rejected()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, 1, 1, commit: 2, 1));
        Assert.Equal(new LogIndex(2), bench.Core.Commit);
        bench.Receive(Entries("c", 2, 1, 1, 1, 2));
        Assert.False(bench.Only<RaftMessage.AppendReply>().IsSuccess);
        Assert.Contains(
            "contradicts what is committed",
            Assert.Single(bench.Rejections).Reason,
            StringComparison.Ordinal
        );
        Assert.Equal(new Term(1), bench.Core.Log.LastTerm);
    }

    /// <summary>
    /// A leader that died before a majority had the state it restored meets its successor: entries 5 and 6 of term 3
    /// where its own snapshot ends with entry 5 of term 1. The first of them is covered by the snapshot, and must still
    /// be compared with it.
    /// </summary>
    [Fact]
    public void Entries_that_contradict_the_last_entry_of_the_snapshot_are_rejected()
    {
        var bench = new CoreBench(trailing: 0).Receive(Entries("b", 1, 1, 1, commit: 5, 1, 1, 1, 1)).Persist();
        bench.Step(
            new RaftInput.SnapshotTaken(
                new SnapshotMark(new LogIndex(5), new Term(1), bench.Core.Configuration, new LogIndex(1))
            )
        );
        bench.Receive(Entries("c", 3, previous: 4, previousTerm: 1, commit: 4, 3, 3));
        Assert.False(bench.Only<RaftMessage.AppendReply>().IsSuccess);
        Assert.Contains("its entry 5 contradicts", Assert.Single(bench.Rejections).Reason, StringComparison.Ordinal);
        Assert.Equal(new LogIndex(5), bench.Core.Log.Last);
    }

    [Fact] // 3.10
    public void Transfer_waits_until_the_target_has_everything_and_takes_no_proposals()
    {
        var bench = new CoreBench().Lead().Match("b", 2).Match("c", 2).Propose("x");
        bench.Step(new TransferRequest(new ServerId("c")));
        Assert.Empty(bench.Sent.OfType<RaftMessage.TimeoutNow>());
        bench.Propose("y");
        Assert.Equal(RequestEnd.Busy, bench.Ended.Single().End);
        bench.Match("c", 3);
        Assert.Equal("c", bench.Only<RaftMessage.TimeoutNow>().To.Value);
        bench.Receive(Entries("c", 3, 3, 2, 3));
        Assert.Equal(RequestEnd.Confirmed, bench.Ended.Single().End);
    }

    /// <summary>Bug: an idle leader chose the voter with the lowest ID, even if that voter was dead.</summary>
    [Fact]
    public void Transfer_prefers_the_voter_that_has_responded_last()
    {
        var bench = new CoreBench().Lead().Match("b", 2).Match("c", 2).Tick(0.1).Match("c", 2);

        bench.Step(new TransferRequest(null));

        Assert.Equal("c", bench.Only<RaftMessage.TimeoutNow>().To.Value);
    }

    [Fact]
    public void Server_told_to_campaign_does_so_at_once()
    {
        var bench = new CoreBench()
            .Receive(Entries("b", 1, 1, 1, 1))
            .Receive(new RaftMessage.TimeoutNow(new ServerId("b"), Me, new Term(1)));
        Assert.Equal(RaftRole.Candidate, bench.Core.Role.Kind);
        bench.Persist();
        Assert.All(bench.Sent.Cast<RaftMessage.RequestVote>(), request => Assert.True(request.IsTransfer));
    }
}
