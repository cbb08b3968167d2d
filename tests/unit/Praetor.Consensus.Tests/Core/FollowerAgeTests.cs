using Praetor.Consensus.Core;
using Xunit;
using static Praetor.Consensus.Tests.Core.CoreBench;

namespace Praetor.Consensus.Tests.Core;

/// <summary>
/// Bug: a follower that could not store entries reported its state as fresh, because it still received heartbeats.
/// </summary>
public sealed class FollowerAgeTests
{
    private static readonly RaftMessage.Heartbeat Heartbeat = new(new ServerId("b"), Me, new Term(1)) { Round = 1 };
    private static readonly RaftMessage.AppendEntries Probe = Entries(
        "b",
        term: 1,
        previous: 1,
        previousTerm: 1,
        commit: 1
    );

    private readonly CoreBench _bench = new CoreBench().Receive(Probe);

    private double? KeptUpAt => Assert.IsType<FollowerRole>(_bench.Core.Role).KeptUpAt?.TotalSeconds;

    [Fact]
    public void Follower_counts_as_lagging_while_its_disk_write_is_pending()
    {
        _bench.Tick(0.5).Receive(Entries("b", term: 1, previous: 1, previousTerm: 1, commit: 1, 1));
        ReceiveForFiveSeconds(Probe);
        Assert.Equal(0.5, KeptUpAt);

        _bench.Persist();
        Assert.Equal(5.5, KeptUpAt);
    }

    /// <summary>For example, the follower needs a snapshot and has no space for it.</summary>
    [Fact]
    public void Follower_that_gets_only_heartbeats_is_behind_once_a_probe_is_overdue()
    {
        ReceiveForFiveSeconds(Heartbeat);
        Assert.Equal(2, KeptUpAt);

        _bench.Receive(Probe);
        Assert.Equal(5, KeptUpAt);
    }

    [Fact]
    public void Staleness_of_a_slow_follower_is_measured_from_the_last_commit_index_that_it_reached()
    {
        _bench.Tick(1).Receive(Entries("b", term: 1, previous: 1, previousTerm: 1, commit: 3, 1)).Persist();
        ReceiveForFiveSeconds(Entries("b", term: 1, previous: 2, previousTerm: 1, commit: 50));
        Assert.Equal(2, KeptUpAt);

        _bench.Receive(Entries("b", term: 1, previous: 2, previousTerm: 1, commit: 100, 1)).Persist();
        Assert.Equal(3, KeptUpAt);
    }

    /// <summary>Bug: the first heartbeat after a partition reset the age, before any entry had arrived.</summary>
    [Fact]
    public void Heartbeat_after_a_partition_does_not_show_that_the_follower_has_caught_up()
    {
        _bench.Tick(30).Receive(Heartbeat);
        Assert.Null(KeptUpAt);

        _bench.Receive(Probe);
        Assert.Equal(30, KeptUpAt);
    }

    private void ReceiveForFiveSeconds(RaftMessage message)
    {
        for (var step = 0; step < 10; step++)
        {
            _bench.Tick(0.5).Receive(message);
        }
    }
}
