using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Xunit;
using static Praetor.Consensus.Tests.Core.CoreBench;

namespace Praetor.Consensus.Tests.Core;

/// <summary>What the simulator has found in the core, each as the shortest run that shows it.</summary>
public sealed class RegressionTests
{
    /// <summary>
    /// Raft seed 49. A follower lost everything in flight, and the leader compacted its log beyond what was next for
    /// it. The heartbeat's place was not in the log any more, so it went out for the log's beginning, matched there,
    /// and the gap was never found: the pipeline stayed full for ever.
    /// </summary>
    [Fact]
    public void Follower_whose_entries_in_flight_were_lost_before_a_compaction_gets_a_snapshot()
    {
        var bench = new CoreBench(trailing: 0).Lead().Match("b", 2).Match("c", 2);
        for (var n = 0; n < 20; n++)
        {
            bench.Propose("x").Persist().Match("c", bench.Core.Log.Last.Value);
        }

        var mark = new SnapshotMark(bench.Core.Commit, bench.Core.Term, bench.Core.Configuration, new LogIndex(1));
        bench.Step(new RaftInput.SnapshotTaken(mark));
        Assert.Equal(mark.Index, bench.Core.Log.Previous);
        var follower = bench.Follower("b");
        Assert.Equal(ProgressMode.Pipeline, follower.Mode);
        bench.Tick(0.2);
        Assert.Equal(ProgressMode.Snapshot, follower.Mode);
    }

    /// <summary>
    /// Raft seed 311. A leader appended its own demotion and no other server had it: the demoted one did not campaign,
    /// being no voter by its own log, and gave no votes, its log being the longest. No server was elected.
    /// </summary>
    [Fact]
    public void Server_whose_demotion_is_not_committed_campaigns()
    {
        var bench = new CoreBench();
        var without = new ServerConfiguration([.. bench.Core.Configuration.Servers.Where(server => server.Id != Me)]);
        var entries = Entries("b", 1, 1, 1, 1, 1);
        bench
            .Receive(
                entries with
                {
                    Entries =
                    [
                        entries.Entries[0] with
                        {
                            Type = LogEntryType.Configuration,
                            Data = ConfigurationCodec.Encode(without),
                        },
                    ],
                }
            )
            .Persist()
            .Tick(2.5);
        Assert.Equal(RaftRole.PreCandidate, bench.Core.Role.Kind);
        Assert.Equal(["b", "c"], bench.Sent.Select(message => message.To.Value));
        bench.Receive(Vote("b", 2, isPreVote: true));
        Assert.Equal(RaftRole.PreCandidate, bench.Core.Role.Kind);
        bench.Receive(Vote("c", 2, isPreVote: true)).Persist().Receive(Vote("b", 2)).Receive(Vote("c", 2));
        Assert.Equal(RaftRole.Leader, bench.Core.Role.Kind);
    }

    /// <summary>Once the demotion is committed, the demoted one leaves elections to the others.</summary>
    [Fact]
    public void Server_whose_demotion_is_committed_does_not_campaign()
    {
        var bench = new CoreBench();
        var without = new ServerConfiguration([.. bench.Core.Configuration.Servers.Where(server => server.Id != Me)]);
        var entries = Entries("b", 1, 1, 1, commit: 2, 1);
        var demotion = entries.Entries[0] with
        {
            Type = LogEntryType.Configuration,
            Data = ConfigurationCodec.Encode(without),
        };
        bench.Receive(entries with { Entries = [demotion] }).Persist().Tick(60);
        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
    }

    /// <summary>
    /// Raft seed 2. A follower lacked the entry just before the leader's log, which is the last that the leader can ask
    /// about. Its rejection was ignored, and it got neither entries nor a snapshot.
    /// </summary>
    [Fact]
    public void Follower_that_lacks_the_last_compacted_entry_gets_a_snapshot()
    {
        var bench = new CoreBench(trailing: 0).Lead().Match("c", 2);
        bench.Propose("x").Persist().Match("c", 3);
        var mark = new SnapshotMark(new LogIndex(2), bench.Core.Term, bench.Core.Configuration, new LogIndex(1));
        bench.Step(new RaftInput.SnapshotTaken(mark));
        var follower = bench.Follower("b");
        follower.BeginProbe(new LogIndex(3));
        bench.Receive(
            new RaftMessage.AppendReply(new ServerId("b"), Me, bench.Core.Term)
            {
                IsSuccess = false,
                Index = new LogIndex(2),
                LastLog = new LogIndex(1),
            }
        );
        Assert.Equal(ProgressMode.Snapshot, follower.Mode);
    }

    /// <summary>
    /// A server that is down needs a snapshot: it was dialled ten times a second, with a warning each time, for as long
    /// as it was down.
    /// </summary>
    [Fact]
    public void Failed_snapshot_transfer_is_retried_with_a_growing_delay()
    {
        var bench = new CoreBench(trailing: 0).Lead().Match("c", 2);
        bench.Propose("x").Persist().Match("c", 3);
        bench.Step(
            new RaftInput.SnapshotTaken(
                new SnapshotMark(new LogIndex(3), bench.Core.Term, bench.Core.Configuration, new LogIndex(1))
            )
        );
        var follower = bench.Follower("b");
        var pauses = Enumerable.Range(0, 9).Select(_ => TicksUntilSnapshot(bench, follower)).ToList();
        Assert.Equal(pauses.Order(), pauses);
        Assert.InRange(pauses[0], 1, 3);
        Assert.InRange(pauses[^1], 50, 53);
    }

    /// <summary>How many tenths of a second pass until the leader sends a snapshot, which then fails.</summary>
    private static int TicksUntilSnapshot(CoreBench bench, Progress follower)
    {
        var ticks = 0;
        for (; follower.Mode != ProgressMode.Snapshot && ticks < 100; ticks++)
        {
            bench.Match("c", 3).Tick(0.1).Persist();
        }

        bench.Step(new RaftInput.SnapshotSent(new ServerId("b"), new LogIndex(3), IsDelivered: false));
        return ticks;
    }

    /// <summary>
    /// An operator deleted the data of a follower with a broken disk and started it again. The leader remembered what
    /// it had confirmed before, and ignored that it had nothing.
    /// </summary>
    [Fact]
    public void Follower_that_lost_its_log_gets_it_again()
    {
        var bench = new CoreBench().Lead().Match("b", 2).Match("c", 2);
        bench.Propose("x").Persist().Match("c", 3).Match("b", 3);
        bench.Propose("y").Persist();
        bench.Reject("b", previous: 3, lastLog: 0);
        var follower = bench.Follower("b");
        Assert.Equal((default, new LogIndex(1)), (follower.Match, follower.Next));
    }

    /// <summary>
    /// Catch-up seed 1. Each retry of a probe without a response sent its batch again, ten times a second. On a slow
    /// link the copies took minutes, and the entries behind them waited.
    /// </summary>
    [Fact]
    public void Retry_of_a_probe_has_no_entries_until_the_follower_responds()
    {
        var bench = new CoreBench().Lead().Match("c", 2);
        for (var retry = 0; retry < 3; retry++)
        {
            Assert.Empty(bench.Tick(0.11).Only<RaftMessage.AppendEntries>("b").Entries);
        }

        Assert.Single(bench.Match("b", 1).Only<RaftMessage.AppendEntries>("b").Entries);
    }

    /// <summary>
    /// A retry without entries cannot commit the batch before it, so the leader must not count the commit index as
    /// sent.
    /// </summary>
    [Fact]
    public void Follower_that_acknowledges_its_first_batch_late_is_sent_the_commit_index()
    {
        var bench = new CoreBench().Lead().Match("c", 2).Tick(0.11).Match("b", 2);

        var probe = bench.Tick(0.01).Only<RaftMessage.AppendEntries>("b");

        Assert.Equal((new LogIndex(2), new LogIndex(2)), (probe.Previous, probe.LeaderCommit));
    }

    /// <summary>
    /// Heartbeats have no commit index: a follower that restarted applied nothing until the next write, and one without
    /// its data got none.
    /// </summary>
    [Fact]
    public void Followers_of_an_idle_cluster_are_sent_the_commit_index_once_a_second()
    {
        var bench = new CoreBench().Lead().Match("b", 2).Match("c", 2).Tick(0.01);
        var probes = new List<RaftMessage.AppendEntries>();
        for (var tenth = 0; tenth < 35; tenth++)
        {
            probes.AddRange(bench.Beat("c", 0).Tick(0.1).Sent.OfType<RaftMessage.AppendEntries>());
        }

        Assert.Equal(3, probes.Count(static probe => probe is { To.Value: "b", LeaderCommit.Value: 2 }));
    }

    /// <summary>
    /// The process of a removed leader lives on: the others waited for an election timeout until they elected another.
    /// </summary>
    [Fact]
    public void Removed_leader_steps_down_and_sends_TimeoutNow_to_a_follower()
    {
        var bench = new CoreBench().Lead().Match("b", 2).Match("c", 2);
        bench.Step(new MembershipRequest(new MembershipChange.Remove(Me))).Persist();
        bench.Match("b", 3).Match("c", 3);
        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
        Assert.Equal("b", bench.Only<RaftMessage.TimeoutNow>().To.Value);
    }
}
