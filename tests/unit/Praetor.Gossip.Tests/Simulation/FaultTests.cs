using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;
using Praetor.TestKit;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Gossip.Tests.Simulation;

/// <summary>
/// Safety and progress under faults. Safety: no member lives twice, and incarnations do not go back. Progress: when the
/// faults stop, all members agree. Longer runs: tests/simulation/Praetor.Simulation, scenarios gossip and members.
/// </summary>
public sealed class FaultTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Members_agree_once_loss_pauses_and_partitions_stop(int seed)
    {
        var network = SimPool.Settled(TestSeeds.Shift(seed), 12, SwimProfile.Lan);
        var incarnations = new Dictionary<(string Of, string By), uint>();
        for (var round = 0; round < 10; round++)
        {
            network.Loss = 0.3 * network.Random.NextDouble();
            var side = network.Random.Next(4);
            network.GetSide = member => side == 0 ? member.Number % 2 : 0;
            network.Members[network.Random.Next(12)].Pause(TimeSpan.FromSeconds(10));
            network.Run(TimeSpan.FromSeconds(15));
            CheckIncarnations(network, incarnations);
        }

        network.Loss = 0;
        network.GetSide = static _ => 0;
        Assert.True(
            network.RunUntil(
                () => network.Members.TrueForAll(member => member.Core.Members.CountByStatus(MemberStatus.Alive) == 12),
                TimeSpan.FromMinutes(10)
            ),
            string.Join(' ', network.Members.Select(member => member.Core.Members.CountByStatus(MemberStatus.Alive)))
        );
        CheckIncarnations(network, incarnations);
    }

    /// <summary>A failure names its seed; docs/testing.md says how to replay it.</summary>
    [Fact]
    public void Members_survive_stalls_restarts_and_copies_of_themselves_in_forty_runs() =>
        Parallel.ForEach(TestSeeds.Range(1, 40), static seed => MemberScenario.Run(seed));

    /// <summary>
    /// Bug: a copy of a member joined through a stalled member, so it never learned that its name was taken. A
    /// restarted member then joined the copy, and spread the copy's leave messages, which counted against the original.
    /// </summary>
    [Fact]
    public void Copy_that_leaves_before_its_join_has_succeeded_does_not_harm_the_original() =>
        MemberScenario.Run(20271721);

    [Theory]
    [InlineData(0, 1.8)]
    [InlineData(0.1, 2.0)]
    public void An_event_reaches_thirty_nodes_in_time(double loss, double secondsMax)
    {
        for (var seed = 1; seed <= 30; seed++)
        {
            var heard = SimPool.Converge(SimPool.Settled(seed, 30, SwimProfile.Lan, loss));

            Assert.Equal(30, heard.Count);
            Assert.InRange(heard[^1].TotalSeconds, 0.1, secondsMax);
        }
    }

    [Fact]
    public void All_members_declare_a_silent_node_dead_in_time()
    {
        var (first, all) = SimPool.Detect(SimPool.Settled(1, 30, SwimProfile.Lan));

        Assert.InRange(first?.TotalSeconds ?? double.NaN, 4, 30);
        Assert.InRange(all?.TotalSeconds ?? double.NaN, first?.TotalSeconds ?? 0, 33);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void Pool_heals_after_a_partition_in_which_the_halves_declared_each_other_dead(int minutesApart)
    {
        var partition = new GossipPartition(SimPool.Settled(1, 16, SwimProfile.Lan));
        partition.Run(TimeSpan.FromMinutes(minutesApart));

        Assert.NotNull(partition.UntilParted);
        Assert.InRange(partition.UntilHealed?.TotalSeconds ?? double.NaN, 0, 120);
        Assert.Equal(1, partition.ByGossip + partition.ByReconnect + partition.ByPushPull, 3);
    }

    /// <summary>The leader invalidates the sessions of a member that has failed, even for a moment.</summary>
    [Fact]
    public void A_member_that_returns_from_isolation_rarely_makes_a_healthy_member_fail()
    {
        var harmful = new HashSet<int>();
        for (var seed = 0; seed < 200; seed++)
        {
            var network = SimPool.Settled(seed, 6, SwimProfile.Lan);
            var isolated = network.Members[0];
            foreach (var member in network.Members.Skip(1))
            {
                member.OnEvent = happened =>
                {
                    if (happened is SerfEvent.Member(MemberChange.Failed, var failed) && failed.Name != isolated.Name)
                    {
                        harmful.Add(seed);
                    }
                };
            }

            network.GetSide = member => member == isolated ? 1 : 0;
            network.Run(TimeSpan.FromSeconds(2 + seed * 0.3));
            network.GetSide = static _ => 0;
            network.Run(TimeSpan.FromMinutes(3));

            Assert.All(
                network.Members,
                member => Assert.Equal(6, member.Core.Members.CountByStatus(MemberStatus.Alive))
            );
        }

        // Gossip is probabilistic, so a member can still miss a refutation. With dead messages, 104 seeds failed.
        Assert.True(harmful.Count <= 4, $"{harmful.Count} seeds had a false failure: {string.Join(' ', harmful)}");
    }

    [Fact]
    public void Idle_node_sends_one_probe_and_one_ack_per_second()
    {
        var network = SimPool.Settled(1, 30, SwimProfile.Lan);
        var time = SimPool.Idle(network, TimeSpan.FromMinutes(2));

        Assert.InRange(network.Packets.Sent / time.TotalSeconds / 30, 1.9, 2.1);
        Assert.InRange(network.Packets.BytesReceived / time.TotalSeconds / 30, 100, 400);
    }

    [Fact]
    public void Lifeguard_cuts_false_deaths_of_healthy_members_twentyfold()
    {
        var time = TimeSpan.FromMinutes(2);
        var with = SimPool.FalseDeaths(SimPool.Settled(1, 40, SwimProfile.Lan), 0.1, time);
        var without = SimPool.FalseDeaths(SimPool.Settled(1, 40, SwimProfile.Lan.WithoutLifeguard()), 0.1, time);

        Assert.True(without >= 20 * Math.Max(with, 1), $"{with} false deaths with Lifeguard, {without} without");
    }

    private static void CheckIncarnations(GossipNetwork network, Dictionary<(string Of, string By), uint> seen)
    {
        foreach (var member in network.Members)
        {
            Assert.Equal(
                member.Core.Swim.Table.Count,
                member.Core.Swim.Table.Nodes.Select(node => node.Name).Distinct().Count()
            );
            Assert.Equal(NodeState.Alive, GetOwnState(member));
            foreach (var node in member.Core.Swim.Table.Nodes)
            {
                var own = network.Members.Single(it => it.Name == node.Name).Core.Swim.Self.Incarnation;
                Assert.True(node.Incarnation <= own, $"{member.Name} knows {node.Name} better than itself");
                Assert.True(node.Incarnation >= seen.GetValueOrDefault((node.Name, member.Name)) || node.IsGone);
                seen[(node.Name, member.Name)] = node.Incarnation;
            }
        }
    }

    private static NodeState GetOwnState(GossipMember member) => member.Core.Swim.Self.State;
}
