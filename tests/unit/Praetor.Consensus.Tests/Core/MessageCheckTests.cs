using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.TestKit;
using Xunit;
using static Praetor.Consensus.Tests.Core.CoreBench;

namespace Praetor.Consensus.Tests.Core;

/// <summary>
/// The server port may be open to anyone: no message ends a server, or takes a cluster from its leader.
/// </summary>
public sealed class MessageCheckTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void Leader_rejects_a_leader_that_is_not_in_the_configuration(ulong term)
    {
        var bench = new CoreBench().Lead().Receive(Entries("outsider", term, 0, 0, 0));
        Assert.False(bench.Only<RaftMessage.AppendReply>("outsider").IsSuccess);
        Assert.Equal("outsider", Assert.Single(bench.Rejections).From.Value);
        bench.Receive(new RaftMessage.Heartbeat(new ServerId("outsider"), Me, new Term(term)) { Round = 0 });
        Assert.False(bench.Only<RaftMessage.HeartbeatReply>("outsider").IsSuccess);
        bench.Step(Snapshot("outsider", term));
        Assert.False(bench.Only<RaftMessage.AppendReply>("outsider").IsSuccess);
        bench.Receive(AskedBy("outsider", term + 1, 100, term, isTransfer: true));
        Assert.False(bench.Only<RaftMessage.VoteReply>("outsider").IsGranted);
        Assert.Equal((RaftRole.Leader, new Term(2)), (bench.Core.Role.Kind, bench.Core.Term));
    }

    [Fact]
    public void Follower_keeps_its_leader_when_another_server_claims_the_same_term()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, 1, 1, 1));
        foreach (var other in (string[])["c", "outsider", "a"])
        {
            bench.Receive(Entries(other, 1, 1, 1, 1, 1));
            Assert.Single(bench.Rejections);
            bench.Step(Snapshot(other, 1));
            Assert.Single(bench.Rejections);
            Assert.Equal("b", bench.Core.Role.Leader?.Value);
        }

        bench.Receive(new RaftMessage.TimeoutNow(new ServerId("outsider"), Me, new Term(1)));
        Assert.Equal(RaftRole.Follower, bench.Core.Role.Kind);
        Assert.Equal(new LogIndex(1), bench.Core.Log.Last);
    }

    /// <summary>This server may lack the entry that added the new leader (thesis, 4.1).</summary>
    [Fact]
    public void Follower_accepts_an_unknown_leader_only_after_its_current_leader_times_out()
    {
        var bench = new CoreBench().Receive(Entries("b", 1, 1, 1, 1)).Receive(Entries("d", 2, 1, 1, 1, 2));
        Assert.Equal("b", bench.Core.Role.Leader?.Value);
        bench.Tick(2.5).Receive(Entries("d", 2, 1, 1, 1, 2)).Persist();
        Assert.True(bench.Only<RaftMessage.AppendReply>("d").IsSuccess);
        Assert.Equal("d", bench.Core.Role.Leader?.Value);
    }

    [Fact]
    public void Term_that_would_leave_no_room_for_elections_is_rejected()
    {
        var bench = new CoreBench().Receive(AskedBy("b", ulong.MaxValue, 9, 9, isTransfer: true));
        Assert.False(bench.Only<RaftMessage.VoteReply>("b").IsGranted);
        bench.Receive(Entries("b", ulong.MaxValue, 1, 1, 1)).Receive(Vote("b", ulong.MaxValue, isGranted: false));
        Assert.Equal(new Term(1), bench.Core.Term);
    }

    [Fact]
    public void Follower_that_claims_more_than_the_log_has_is_ignored()
    {
        var bench = new CoreBench().Lead().Match("b", 1000);
        Assert.Single(bench.Rejections);
        Assert.Equal(new LogIndex(0), bench.Core.Commit);
    }

    /// <summary>
    /// Goal: no sequence of messages breaks an invariant. Method: random ones, of members and others, to a server in
    /// any role.
    /// </summary>
    [Fact]
    public void Random_messages_break_no_invariant()
    {
        foreach (var seed in TestSeeds.Range(0, 3000))
        {
            var random = new Random(seed);
            var bench = new CoreBench(trailing: random.Next(3));
            if (random.Next(2) == 0)
            {
                bench.Lead();
            }

            for (var step = 0; step < 40; step++)
            {
                try
                {
                    Perform(bench, random);
                }
                catch (Exception broken)
                {
                    Assert.Fail($"seed {seed}, step {step}: {broken}");
                }
            }
        }
    }

    private static void Perform(CoreBench bench, Random random)
    {
        var from = $"{"abcde"[random.Next(5)]}";
        var term = (ulong)random.Next(1, 6);
        var previous = (ulong)random.Next(6);
        var previousTerm = (ulong)random.Next((int)term + 1);
        var id = new ServerId(from);
        switch (random.Next(10))
        {
            case 0:
                bench.Tick(random.NextDouble());
                break;
            case 1:
                bench.Persist();
                break;
            case 2:
                bench.Propose("x");
                break;
            case 3:
                bench.Receive(AskedBy(from, term, previous, previousTerm, random.Next(2) == 0, random.Next(2) == 0));
                break;
            case 4:
                bench.Receive(Vote(from, term, random.Next(2) == 0, random.Next(2) == 0));
                break;
            case 5:
                bench.Receive(new RaftMessage.TimeoutNow(id, Me, bench.Core.Term));
                break;
            case 6:
                bench.Receive(new RaftMessage.Heartbeat(id, Me, new Term(term)) { Round = 0 });
                break;
            case 7:
                bench.Receive(
                    new RaftMessage.AppendReply(id, Me, new Term(term))
                    {
                        IsSuccess = random.Next(2) == 0,
                        Index = new LogIndex(previous),
                        LastLog = new LogIndex((ulong)random.Next(10)),
                    }
                );
                break;
            case 8:
                bench.Step(Snapshot(from, term, previous, previousTerm));
                break;
            default:
                // As the codec lets them through: terms do not fall, and are not above the sender's.
                var terms = Enumerable
                    .Range(0, random.Next(4))
                    .Select(_ => (ulong)random.Next((int)Math.Max(previousTerm, 1), (int)term + 1))
                    .Order()
                    .ToArray();
                bench.Receive(Entries(from, term, previous, previousTerm, (ulong)random.Next(10), terms));
                break;
        }
    }

    private static RaftInput.SnapshotReceived Snapshot(
        string from,
        ulong term,
        ulong index = 50,
        ulong indexTerm = 1
    ) =>
        new(
            new ServerId(from),
            new Term(term),
            new SnapshotMark(
                new LogIndex(index),
                new Term(indexTerm),
                new ServerConfiguration([new RaftServer(new ServerId(from), $"{from}:8300", Suffrage.Voter)]),
                new LogIndex(Math.Min(index, 1))
            )
        )
        {
            Snapshot = new StagedSnapshot(),
        };
}
