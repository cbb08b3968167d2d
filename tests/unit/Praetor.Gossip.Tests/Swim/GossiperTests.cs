using Praetor.Gossip.Swim;
using Xunit;

namespace Praetor.Gossip.Tests.Swim;

/// <summary>When broadcasts are sent, and that a node with nothing to send sleeps.</summary>
public class GossiperTests
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private static readonly SwimProfile OnlyGossip = SwimProfile.Lan with
    {
        GossipInterval = Interval,
        PushPullInterval = TimeSpan.Zero,
        ProbeInterval = TimeSpan.Zero,
    };

    [Fact]
    public void Single_node_needs_no_gossip_timer()
    {
        var bench = new SwimBench(OnlyGossip);
        bench.Pass(TimeSpan.FromSeconds(1));
        Assert.NotEqual(0, bench.Core.Broadcasts.Count); // It keeps its own alive message for the first that joins.
        Assert.Equal(TimeSpan.MaxValue, bench.Core.NextDeadline);
    }

    [Fact]
    public void There_is_no_deadline_once_every_broadcast_was_sent_often_enough()
    {
        var bench = SwimBench.WithNodes(3, OnlyGossip);
        Assert.InRange(bench.Core.NextDeadline, TimeSpan.Zero, Interval);
        bench.Pass(TimeSpan.FromSeconds(10));
        Assert.NotEmpty(bench.Packets);
        Assert.Equal(0, bench.Core.Broadcasts.Count);
        Assert.Equal(TimeSpan.MaxValue, bench.Core.NextDeadline);
    }

    /// <summary>
    /// Nodes that have paused must not all rebroadcast an event at the moment they receive it: each continues in its
    /// own phase.
    /// </summary>
    [Fact]
    public void Broadcast_after_an_idle_time_keeps_the_earlier_phase_of_the_gossip_timer()
    {
        var bench = SwimBench.WithNodes(3, OnlyGossip);
        var phase = bench.Core.NextDeadline;
        bench.Pass(TimeSpan.FromSeconds(10));
        bench.Forget();

        bench.Hear(SwimBench.Alive(4));
        Assert.Empty(bench.Packets);
        var due = bench.Core.NextDeadline;
        Assert.InRange(due - bench.Now, TimeSpan.FromTicks(1), Interval);
        Assert.Equal(0, (due - phase).Ticks % Interval.Ticks);

        bench.Pass(due - bench.Now);
        Assert.NotEmpty(bench.Packets);
    }

    [Fact]
    public void A_broadcast_that_the_application_adds_between_steps_ends_the_pause()
    {
        var bench = SwimBench.WithNodes(3, OnlyGossip);
        bench.Pass(TimeSpan.FromSeconds(10));
        bench.Forget();

        bench.Core.Broadcasts.Add(null, new byte[] { 1 });
        Assert.True(bench.Core.NextDeadline <= bench.Now);
        bench.Pass(Interval);
        Assert.NotEmpty(bench.Packets);
    }
}
