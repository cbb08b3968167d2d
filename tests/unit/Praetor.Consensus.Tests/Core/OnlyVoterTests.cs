using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Xunit;

namespace Praetor.Consensus.Tests.Core;

/// <summary>A server starts with a configuration in which it is the only voter. The election timeout is a second.</summary>
public sealed class OnlyVoterTests
{
    [Fact]
    public void Server_without_join_addresses_starts_an_election_at_once() =>
        Assert.Equal(new Term(2), new CoreBench("a").Tick(0).Core.Term);

    /// <summary>Bug: a server from an old disk snapshot elected itself before the real leader could reach it.</summary>
    [Fact]
    public void Server_with_join_addresses_waits_for_one_election_timeout()
    {
        var bench = new CoreBench("a", waitsForLeader: true);

        Assert.Equal(new Term(1), bench.Tick(0.99).Core.Term);
        Assert.Equal(new Term(2), bench.Tick(0.02).Core.Term);
    }

    [Fact]
    public void End_of_the_search_ends_the_wait() =>
        Assert.Equal(
            new Term(2),
            new CoreBench("a", waitsForLeader: true).Step(new RaftInput.WaitEnded()).Tick(0).Core.Term
        );

    [Fact]
    public void Higher_term_without_a_leader_does_not_end_the_wait()
    {
        var bench = new CoreBench("a", waitsForLeader: true).Tick(0.1);

        bench.Core.BecomeFollower(new Term(5), leader: null);

        Assert.Equal((RaftRole.Follower, new Term(5)), (bench.Tick(0.5).Core.Role.Kind, bench.Core.Term));
    }
}
