using Praetor.Consensus.Core;
using Xunit;
using static Praetor.Consensus.Tests.Core.CoreBench;

namespace Praetor.Consensus.Tests.Core;

/// <summary>A copy of a server has given two majorities, and each has committed its own entry 2.</summary>
public sealed class SplitBrainTests
{
    private readonly CoreBench _bench = new CoreBench()
        .Receive(Entries("b", term: 1, previous: 1, previousTerm: 1, commit: 2, 1))
        .Persist();

    private ulong ContradictedIndex => Assert.IsType<FollowerRole>(_bench.Core.Role).ContradictedIndex.Value;

    [Fact]
    public void Follower_reports_a_split_brain_until_the_leaders_log_matches_its_committed_entry()
    {
        _bench.Receive(Entries("c", term: 2, previous: 1, previousTerm: 1, commit: 2, 2));
        Assert.Equal(2UL, ContradictedIndex);
        Assert.Contains("two histories", Assert.Single(_bench.Rejections).Reason, StringComparison.Ordinal);

        // The histories have entry 1 in common, so this probe succeeds.
        _bench.Receive(Entries("c", term: 2, previous: 1, previousTerm: 1, commit: 1));
        Assert.Equal(2UL, ContradictedIndex);

        _bench.Receive(Entries("c", term: 2, previous: 2, previousTerm: 1, commit: 2));
        Assert.Equal(0UL, ContradictedIndex);
    }
}
