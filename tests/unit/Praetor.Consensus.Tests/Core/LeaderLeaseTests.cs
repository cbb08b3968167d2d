using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Xunit;

namespace Praetor.Consensus.Tests.Core;

/// <summary>A leader's process stands still for longer than its lease of half a second.</summary>
public sealed class LeaderLeaseTests
{
    private readonly CoreBench _bench = new CoreBench().Lead().Match("b", 2).Tick(0.1);

    /// <summary>Bug: it stepped down, and the cluster had no leader until the followers' election timeout.</summary>
    [Fact]
    public void Leader_continues_after_a_stall_when_a_majority_responds_to_a_new_heartbeat()
    {
        var round = _bench.Tick(0.8).Sent.OfType<RaftMessage.Heartbeat>().Last().Round;
        Assert.True(IsInDoubt);

        _bench.Beat("b", round - 1).Match("c", 2);
        Assert.True(IsInDoubt, "Responses from before the stall prove nothing.");

        _bench.Beat("b", round).Tick(0.1);
        Assert.False(IsInDoubt);
    }

    [Fact]
    public void Leader_that_stalls_again_and_again_without_responses_steps_down() =>
        Assert.Equal(RaftRole.Follower, _bench.Tick(0.8).Tick(0.3).Tick(0.3).Core.Role.Kind);

    [Fact]
    public void Leader_steps_down_at_once_after_a_stall_of_two_election_timeouts() =>
        Assert.Equal(RaftRole.Follower, _bench.Tick(2).Core.Role.Kind);

    private bool IsInDoubt => Assert.IsType<LeaderRole>(_bench.Core.Role).IsInDoubt;
}
