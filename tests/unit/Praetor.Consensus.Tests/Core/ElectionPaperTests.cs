using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Xunit;
using static Praetor.Consensus.Tests.Core.CoreBench;

namespace Praetor.Consensus.Tests.Core;

/// <summary>
/// Elections, a test for each sentence: sections 5.1, 5.2 and 5.4.1 of the paper, 4.2.3, 6.4 and 9.6 of the thesis.
/// </summary>
public sealed class ElectionPaperTests
{
    [Fact] // 5.1: If a server receives a request with a stale term number, it rejects the request.
    public void Follower_ignores_a_vote_from_an_older_term()
    {
        var bench = new CoreBench(term: 5).Tick(1.0);
        bench.Receive(AskedBy("b", term: 4, lastLog: 9, lastTerm: 4));
        Assert.False(bench.Only<RaftMessage.VoteReply>().IsGranted);
        Assert.Equal(new Term(5), bench.Only<RaftMessage.VoteReply>().Term);
    }

    [Fact] // 5.1: If a candidate or leader discovers that its term is out of date, it immediately reverts to follower state.
    public void Leader_steps_down_when_it_sees_a_higher_term()
    {
        var bench = new CoreBench().Lead();
        bench.Receive(
            new RaftMessage.AppendReply(new ServerId("c"), Me, new Term(9))
            {
                IsSuccess = false,
                Index = default,
                LastLog = default,
            }
        );
        Assert.Equal((RaftRole.Follower, new Term(9)), (bench.Core.Role.Kind, bench.Core.Term));
    }

    [Fact] // 5.2: A server remains in follower state as long as it receives valid RPCs from a leader or candidate.
    public void Follower_that_hears_its_leader_does_not_campaign()
    {
        var bench = new CoreBench();
        for (var n = 0; n < 50; n++)
        {
            bench.Receive(Entries("b", term: 1, previous: 1, previousTerm: 1, commit: 1)).Tick(0.9);
        }

        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
        Assert.Equal(new ServerId("b"), bench.Core.Role.Leader);
    }

    [Fact] // 5.2, with the pre-vote of 9.6: it asks first, and its term stays.
    public void Follower_without_heartbeats_starts_a_pre_vote()
    {
        var bench = new CoreBench(term: 3);
        bench.Tick(0.9);
        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
        bench.Tick(1.2);
        Assert.Equal((RaftRole.PreCandidate, new Term(3)), (bench.Core.Role.Kind, bench.Core.Term));
        Assert.Null(bench.Write);
        Assert.Equal(["b", "c"], bench.Sent.Select(message => message.To.Value));
        Assert.All(bench.Sent, message => Assert.Equal(new Term(4), message.Term));
        Assert.All(bench.Sent.Cast<RaftMessage.RequestVote>(), request => Assert.True(request.IsPreVote));
    }

    [Fact] // Two servers of three that campaign at once reject each other. Waiting for the third cost an election timeout, though it had ended.
    public void Candidate_retries_the_pre_vote_without_waiting_for_a_leader_that_has_exited()
    {
        var bench = new CoreBench().Receive(Entries("b", term: 1, previous: 1, previousTerm: 1, commit: 1));
        bench.Step(new RaftInput.LeaderEnded(new ServerId("b"), new Term(1))).Tick(0.1);
        Assert.Equal(RaftRole.PreCandidate, bench.Core.Role.Kind);
        bench.Receive(Vote("c", term: 1, isPreVote: true, isGranted: false)).Tick(0.1);
        Assert.Equal(["b", "c"], bench.Sent.OfType<RaftMessage.RequestVote>().Select(request => request.To.Value));
    }

    [Fact] // 5.2: To begin an election, a follower increments its current term and votes for itself; that is durable first.
    public void Candidate_requests_votes_only_after_its_own_vote_is_on_disk()
    {
        var bench = new CoreBench(term: 3).Tick(2.5).Receive(Vote("b", 4, isPreVote: true));
        Assert.Equal((RaftRole.Candidate, new Term(4)), (bench.Core.Role.Kind, bench.Core.Term));
        Assert.Equal(Me, bench.Write?.State?.Vote);
        Assert.Empty(bench.Sent);
        bench.Persist();
        Assert.Equal(["b", "c"], bench.Sent.Cast<RaftMessage.RequestVote>().Select(request => request.To.Value));
    }

    [Fact] // 5.2: A candidate wins an election if it receives votes from a majority; its own counts when it is on disk.
    public void Candidate_of_two_servers_wins_only_when_its_own_vote_is_on_disk()
    {
        var bench = new CoreBench(voters: "ab").Tick(2.5).Receive(Vote("b", 2, isPreVote: true));
        bench.Receive(Vote("b", 2));
        Assert.Equal(RaftRole.Candidate, bench.Core.Role.Kind);
        bench.Persist();
        Assert.Equal(RaftRole.Leader, bench.Core.Role.Kind);
    }

    [Fact]
    public void Candidate_of_five_servers_needs_three_votes()
    {
        var bench = new CoreBench(voters: "abcde").Tick(2.5);
        bench.Receive(Vote("b", 2, isPreVote: true));
        Assert.Equal(RaftRole.PreCandidate, bench.Core.Role.Kind);
        bench.Receive(Vote("b", 2, isPreVote: true));
        Assert.Equal(RaftRole.PreCandidate, bench.Core.Role.Kind);
        bench.Receive(Vote("c", 2, isPreVote: true)).Persist();
        bench.Receive(Vote("d", 2)).Receive(Vote("d", 2)).Receive(Vote("e", 1));
        Assert.Equal(RaftRole.Candidate, bench.Core.Role.Kind);
        bench.Receive(Vote("c", 2));
        Assert.Equal(RaftRole.Leader, bench.Core.Role.Kind);
    }

    [Fact] // 5.2: Each server will vote for at most one candidate in a given term, on a first-come-first-served basis.
    public void Voter_grants_its_vote_to_one_candidate_per_term_and_repeats_it_on_request()
    {
        var bench = new CoreBench().Tick(1.0);
        bench.Receive(AskedBy("b", 2, 1, 1)).Persist();
        Assert.True(bench.Only<RaftMessage.VoteReply>("b").IsGranted);
        bench.Receive(AskedBy("c", 2, 1, 1));
        Assert.False(bench.Only<RaftMessage.VoteReply>("c").IsGranted);
        bench.Receive(AskedBy("b", 2, 1, 1));
        Assert.True(bench.Only<RaftMessage.VoteReply>("b").IsGranted);
    }

    [Fact]
    public void Vote_is_on_disk_before_it_is_given()
    {
        var bench = new CoreBench().Tick(1.0).Receive(AskedBy("b", 2, 1, 1));
        Assert.Empty(bench.Sent);
        Assert.Equal((new Term(2), new ServerId("b")), (bench.Write!.State!.Term, bench.Write.State.Vote!.Value));
        bench.Persist();
        Assert.True(bench.Only<RaftMessage.VoteReply>().IsGranted);
    }

    [Fact]
    public void Stored_vote_still_applies_after_a_restart()
    {
        var bench = new CoreBench(term: 2, vote: "c").Tick(1.0);
        bench.Receive(AskedBy("b", 2, 1, 1));
        Assert.False(bench.Only<RaftMessage.VoteReply>().IsGranted);
    }

    [Theory] // 5.4.1: The voter denies its vote if its own log is more up-to-date than that of the candidate.
    [InlineData(3, 3, true)]
    [InlineData(2, 4, true)] // Shorter, of a later term.
    [InlineData(2, 3, false)]
    [InlineData(9, 2, false)] // Longer, of an earlier term.
    public void Voter_denies_a_candidate_whose_log_is_older(ulong lastLog, ulong lastTerm, bool isGranted)
    {
        foreach (var isPreVote in (bool[])[true, false])
        {
            var bench = new CoreBench(term: 4, entryTerms: [1, 2, 3]).Tick(1.0);
            bench.Receive(AskedBy("b", 5, lastLog, lastTerm, isPreVote));
            if (isGranted && !isPreVote)
            {
                bench.Persist();
            }

            Assert.Equal(isGranted, bench.Only<RaftMessage.VoteReply>().IsGranted);
        }
    }

    [Fact] // 4.2.3: A server that hears from a leader does not update its term or grant its vote.
    public void Follower_with_a_live_leader_rejects_a_vote_and_keeps_its_term()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, 1, 1, 1)).Persist();
        bench.Tick(0.5).Receive(AskedBy("c", 7, 9, 6));
        Assert.False(bench.Only<RaftMessage.VoteReply>().IsGranted);
        Assert.Equal(new Term(1), bench.Core.Term);
        bench.Tick(0.6).Receive(AskedBy("c", 7, 9, 6)).Persist();
        Assert.True(bench.Only<RaftMessage.VoteReply>().IsGranted);
    }

    [Fact] // 3.10: Leadership transfer overrides that.
    public void Follower_with_a_live_leader_votes_for_the_target_of_a_leadership_transfer()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, 1, 1, 1)).Persist();
        bench.Receive(AskedBy("c", 2, 1, 1, isTransfer: true)).Persist();
        Assert.True(bench.Only<RaftMessage.VoteReply>().IsGranted);
    }

    [Fact] // 6.4: A lease holds across the restart of those who promised to respect it.
    public void Server_that_has_just_started_gives_no_vote_for_an_election_timeout()
    {
        var bench = new CoreBench().Tick(0.9).Receive(AskedBy("b", 2, 1, 1));
        Assert.False(bench.Only<RaftMessage.VoteReply>().IsGranted);
        bench.Tick(0.2).Receive(AskedBy("b", 2, 1, 1)).Persist();
        Assert.True(bench.Only<RaftMessage.VoteReply>().IsGranted);
    }

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(false, false, false)] // c leads, follows, is a server of Consul, or cannot be reached.
    [InlineData(true, true, false)]
    public void Starting_server_skips_its_election_delay_once_all_other_servers_report_no_leader(
        bool isLastLeaderless,
        bool hearsLeader,
        bool isFree
    )
    {
        var bench = new CoreBench().Tick(0.1);
        Assert.True(bench.Only<RaftMessage.RequestVote>("c").IsPreVote);
        bench.Receive(Vote("b", 7, isPreVote: true, isGranted: false) with { HasNoLeader = true });
        if (hearsLeader)
        {
            bench.Receive(Entries("b", 1, 1, 1, 1));
        }

        bench.Receive(Vote("c", 2, isPreVote: true) with { HasNoLeader = isLastLeaderless });
        var response = bench.Receive(AskedBy("b", 8, 1, 1, isPreVote: true)).Only<RaftMessage.VoteReply>();
        Assert.Equal((isFree, !hearsLeader), (response.IsGranted, response.HasNoLeader));
        Assert.Equal(isFree ? RaftRole.PreCandidate : RaftRole.Follower, bench.Tick(0.1).Core.Role.Kind);
    }

    [Fact]
    public void Vote_reply_of_a_leader_does_not_set_HasNoLeader() =>
        Assert.False(
            new CoreBench()
                .Lead()
                .Receive(AskedBy("b", 3, 2, 2, isPreVote: true))
                .Only<RaftMessage.VoteReply>()
                .HasNoLeader
        );

    [Fact] // 5.2: If the leader's term is at least as large as the candidate's, the candidate returns to follower state.
    public void Candidate_follows_the_winner_of_its_term()
    {
        var bench = new CoreBench().Campaign();
        bench.Receive(Entries("c", 2, 1, 1, 1));
        Assert.Equal((RaftRole.Follower, new ServerId("c")), (bench.Core.Role.Kind, bench.Core.Role.Leader!.Value));
    }

    [Fact] // 5.2: If votes are split, each candidate will time out and start a new election.
    public void Candidate_without_a_majority_tries_again()
    {
        var bench = new CoreBench().Campaign();
        bench.Receive(Vote("b", 2, isGranted: false)).Receive(Vote("c", 2, isGranted: false)).Tick(2.1);
        Assert.Equal((RaftRole.PreCandidate, new Term(2)), (bench.Core.Role.Kind, bench.Core.Term));
    }

    [Fact] // 6.2: A leader steps down if an election timeout elapses without a round of heartbeats to a majority.
    public void Leader_without_a_majority_steps_down_and_fails_waiting_reads()
    {
        var bench = new CoreBench().Lead();
        bench.Step(new ReadRequest());
        bench.Tick(0.2).Tick(0.2).Match("c", 1);
        bench.Tick(0.2).Tick(0.2);
        Assert.Equal(RaftRole.Leader, bench.Core.Role.Kind);
        bench.Tick(0.2);
        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
        Assert.Equal(RequestEnd.LeadershipLost, Assert.Single(bench.Ended).End);
    }

    [Fact]
    public void Reload_changes_the_leader_lease_and_a_shorter_lease_counts_from_the_reload()
    {
        var bench = new CoreBench().Lead();
        var usual = bench.Core.Options;
        bench.Step(new RaftInput.TimesChanged(usual with { LeaderLease = usual.LeaderLease * 5 }));
        bench.Tick(1).Tick(1);
        bench.Step(new RaftInput.TimesChanged(usual));
        bench.Tick(0.2).Tick(0.2);
        Assert.Equal(RaftRole.Leader, bench.Core.Role.Kind);
        bench.Step(new RaftInput.TimesChanged(usual));
        bench.Tick(0.2);
        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
    }

    [Fact]
    public void Leader_with_a_stalled_disk_steps_down()
    {
        var bench = new CoreBench().Lead().Propose("a");
        for (var n = 0; n < 60 && bench.Core.Role is LeaderRole; n++)
        {
            bench.Tick(0.1).Match("b", 2).Match("c", 2);
        }

        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
    }

    [Fact] // 5.2: At most one candidate can win the election for a particular term.
    public void Second_leader_of_a_term_is_rejected()
    {
        var bench = new CoreBench().Lead();
        bench.Receive(Entries("c", 2, 1, 1, 1));
        Assert.Equal(RaftRole.Leader, bench.Core.Role.Kind);
        Assert.False(bench.Only<RaftMessage.AppendReply>("c").IsSuccess);
        Assert.Contains(
            "a is the leader in that term",
            Assert.Single(bench.Rejections).Reason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Single_server_leads_and_commits_as_soon_as_its_disk_has_synced()
    {
        var bench = new CoreBench(voters: "a").Tick(0);
        Assert.Equal(RaftRole.Candidate, bench.Core.Role.Kind);
        bench.Persist();
        Assert.Equal(RaftRole.Leader, bench.Core.Role.Kind);
        bench.Persist();
        Assert.Equal(bench.Core.Log.Last, bench.Core.Commit);
    }

    [Fact]
    public void Server_outside_the_Raft_configuration_does_not_campaign()
    {
        var bench = new CoreBench(voters: "bc").Tick(60);
        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
        Assert.Empty(bench.Sent);
    }

    /// <summary>
    /// Servers a and b had confirmed entries that c lacks. Then b lost its data, and a was down: c was elected with the
    /// vote of b, and the entries were gone everywhere.
    /// </summary>
    [Fact]
    public void Vote_of_a_server_without_a_log_counts_only_when_all_voters_have_voted()
    {
        var bench = new CoreBench().Campaign();
        bench.Receive(Vote("b", bench.Core.Term.Value) with { HasNoLog = true });
        Assert.Equal(RaftRole.Candidate, bench.Core.Role.Kind);
        bench.Receive(Vote("c", bench.Core.Term.Value) with { HasNoLog = true });
        Assert.Equal(RaftRole.Leader, bench.Core.Role.Kind);
    }

    [Fact]
    public void Vote_reply_of_a_server_without_a_log_sets_HasNoLog()
    {
        var bench = new CoreBench(term: 0, entryTerms: [])
            .Receive(AskedBy("b", term: 2, lastLog: 1, lastTerm: 1))
            .Persist();
        Assert.True(bench.Only<RaftMessage.VoteReply>() is { IsGranted: true, HasNoLog: true });
    }
}
