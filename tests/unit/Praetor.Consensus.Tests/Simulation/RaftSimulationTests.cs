using Praetor.TestKit;
using Praetor.TestKit.Consensus;
using Xunit;

namespace Praetor.Consensus.Tests.Simulation;

/// <summary>
/// Clusters of one, three and five under faults. Goal: no safety property breaks at any step, and the cluster works
/// again when the faults stop. Method: seeded runs of the real core, log and recovery. Long runs:
/// tests/simulation/Praetor.Simulation.
/// </summary>
public sealed class RaftSimulationTests
{
    [Fact]
    public void A_hundred_seeds_of_faults_break_no_property_and_leave_a_cluster_that_works()
    {
        var reports = TestSeeds.Range(1, 100).AsParallel().Select(RaftScenario.Raft).ToList();

        // A simulation in which nothing happens proves nothing.
        Assert.True(reports.Sum(report => report.Acknowledged) > 20_000);
        Assert.True(reports.Sum(report => report.Elections) > 400);
        Assert.True(reports.Sum(report => report.Reads) > 1_000);
    }

    [Fact]
    public void Thirty_seeds_of_interrupted_restores_lose_nothing_acknowledged()
    {
        var reports = TestSeeds.Range(1, 30).AsParallel().Select(RaftScenario.Restores).ToList();
        Assert.True(TestSeeds.IsShifted || reports.Sum(report => report.RestoresUndone) >= 3);
    }

    /// <summary>
    /// One of three servers holds a lost restore, and the leader demotes itself. The third server restarts, and no
    /// longer knows of a committed entry that could replace the restore. Writes stop, as documented. The run throws if
    /// a safety property is broken.
    /// </summary>
    [Fact]
    public void Demotion_after_a_lost_restore_loses_nothing_acknowledged() =>
        Assert.NotEqual(0, RaftScenario.Restores(410).Acknowledged);

    [Fact]
    public void Two_hundred_seeds_of_power_failures_lose_nothing_acknowledged()
    {
        var reports = TestSeeds.Range(1, 200).AsParallel().Select(RaftScenario.Disk).ToList();
        Assert.True(reports.Sum(report => report.Acknowledged) > 5_000);
        Assert.True(TestSeeds.IsShifted || reports.Sum(report => report.LossesRejected) > 50);
    }

    /// <summary>
    /// Raft seed 848. The power failed while a follower was truncating entries that were not committed, and a later
    /// leader committed them from its own log. The simulator still counted the entries as being on the follower's disk,
    /// and reported their loss.
    /// </summary>
    [Fact]
    public void Power_failure_during_a_truncation_is_not_a_loss() =>
        Assert.True(RaftScenario.Raft(848).Acknowledged > 0);

    [Fact]
    public void Same_seed_gives_the_same_run() => Assert.Equal(RaftScenario.Raft(3), RaftScenario.Raft(3));
}
