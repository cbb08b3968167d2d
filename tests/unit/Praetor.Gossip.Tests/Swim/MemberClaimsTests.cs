using System.Net;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;
using Xunit;
using static Praetor.Gossip.Tests.Swim.SwimBench;

namespace Praetor.Gossip.Tests.Swim;

/// <summary>The rules of SWIM's section 4.2 and memberlist's additions, one by one.</summary>
public sealed class MemberClaimsTests
{
    [Fact]
    public void Alive_message_adds_a_new_node_and_is_rebroadcast()
    {
        var bench = new SwimBench();
        bench.Forget();
        bench.Hear(Alive(2));

        Assert.Equal(NodeState.Alive, bench.FindState(2));
        Assert.Equal(["joined n2"], bench.Events);
        Assert.Contains(bench.Told(), message => message is SwimMessage.Alive { Node: "n2" });
    }

    [Fact]
    public void Alive_message_with_the_same_or_an_older_incarnation_is_ignored()
    {
        var bench = WithNodes(1);
        bench.Hear(Alive(2, incarnation: 5));
        bench.Forget();
        bench.Told();
        bench.Hear(Alive(2, incarnation: 5, meta: 8), Alive(2, incarnation: 4, meta: 8));

        Assert.Empty(bench.Events);
        Assert.Equal([0], bench.Core.Table.Find("n2")!.Meta);
    }

    [Fact]
    public void A_newer_incarnation_with_other_meta_is_an_update()
    {
        var bench = WithNodes(2);
        bench.Hear(Alive(2, incarnation: 2, meta: 8));

        Assert.Equal(["updated n2"], bench.Events);
    }

    [Fact]
    public void Node_that_the_delegate_rejects_is_not_added()
    {
        var bench = new SwimBench { IsAdmitting = false };
        bench.Hear(Alive(2));

        Assert.Null(bench.FindState(2));
    }

    [Fact]
    public void A_suspicion_against_this_node_is_refuted_with_a_higher_incarnation()
    {
        var bench = WithNodes(2);
        bench.Hear(Suspect(1, from: 2, incarnation: 7));

        Assert.Equal(NodeState.Alive, bench.FindState(1));
        Assert.Equal(8u, bench.GetIncarnation(1));
        Assert.Equal(1, bench.Core.Awareness.Score);
        Assert.Contains(bench.Told(), message => message is SwimMessage.Alive { Node: "n1", Incarnation: 8 });
    }

    [Fact]
    public void Node_refutes_a_message_that_declares_it_dead()
    {
        var bench = WithNodes(2);
        bench.Hear(Dead(1, from: 2));

        Assert.Equal(NodeState.Alive, bench.FindState(1));
        Assert.Equal(2u, bench.GetIncarnation(1));
    }

    [Fact]
    public void Node_refutes_its_own_alive_message_from_before_a_restart()
    {
        var bench = WithNodes(2);
        bench.Hear(new SwimMessage.Alive(1, "n1", At(1)) { Meta = [44], Versions = ProtocolVersions.Serf });

        Assert.Equal(2u, bench.GetIncarnation(1));
        Assert.Equal([1], bench.Core.Self.Meta);
    }

    [Fact]
    public void Node_does_not_refute_its_own_alive_message()
    {
        var bench = WithNodes(2);
        bench.Hear(new SwimMessage.Alive(1, "n1", At(1)) { Meta = [1], Versions = ProtocolVersions.Serf });

        Assert.Equal(1u, bench.GetIncarnation(1));
        Assert.Equal(0, bench.Core.Awareness.Score);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_suspect_is_dead_when_its_time_is_over_and_alive_again_with_a_newer_incarnation(int healthScore)
    {
        var bench = WithNodes(2);
        bench.Hear(Suspect(2, from: 3));
        Assert.Equal(NodeState.Suspect, bench.FindState(2));
        bench.Hear(Alive(2, incarnation: 1));
        Assert.Equal(NodeState.Suspect, bench.FindState(2));

        bench.Hear(Alive(2, incarnation: 2));
        Assert.Equal(NodeState.Alive, bench.FindState(2));
        Assert.Equal(TimeSpan.MaxValue, Deadline(bench));

        bench.Hear(Suspect(2, from: 3, incarnation: 2));
        bench.Pass(Deadline(bench) - bench.Now - TimeSpan.FromTicks(1));
        Assert.Equal(NodeState.Suspect, bench.FindState(2));
        bench.Core.Awareness.Apply(healthScore - bench.Core.Awareness.Score);
        bench.Pass(TimeSpan.FromTicks(1));
        Assert.Equal(NodeState.Dead, bench.FindState(2));
        Assert.Equal(["left n2 Dead"], bench.Events);
        SwimMessage expected = healthScore == 0 ? new SwimMessage.Dead(2, "n2", "n1") : Suspect(2, 1, incarnation: 2);
        Assert.Equal(expected, Assert.Single(bench.Told()));
    }

    /// <summary>
    /// Bug: after a stall of its own process a node declared a suspect dead whose refutation waited in its socket.
    /// </summary>
    [Fact]
    public void After_a_stall_a_suspicion_times_out_only_when_the_waiting_packets_are_read()
    {
        var bench = WithNodes(3, Quiet with { ProbeInterval = TimeSpan.FromSeconds(1) });
        bench.Hear(Suspect(2, from: 4), Suspect(3, from: 4));
        bench.Stall(TimeSpan.FromMinutes(1));
        bench.Hear(Alive(2, incarnation: 2));
        bench.Pass(TimeSpan.FromSeconds(1));

        Assert.Equal(["left n3 Dead"], bench.Events);
    }

    [Fact]
    public void Only_confirmations_of_others_shorten_a_suspicion_and_are_rebroadcast()
    {
        var bench = WithNodes(10);
        bench.Hear(Suspect(2, from: 3));
        var alone = Deadline(bench);
        bench.Told();
        bench.Hear(Suspect(2, from: 3));
        Assert.Equal(alone, Deadline(bench));
        bench.Hear(Suspect(2, from: 4));
        var two = Deadline(bench);
        bench.Hear(Suspect(2, from: 5), Suspect(2, from: 6));

        Assert.True(two < alone);
        Assert.True(Deadline(bench) < two);
        Assert.Contains(bench.Told(), message => message is SwimMessage.Suspect { From: "n5" });
    }

    [Fact]
    public void Node_that_announces_its_own_death_is_marked_as_left()
    {
        var bench = WithNodes(3);
        bench.Hear(Dead(2, from: 2), Dead(3, from: 2));

        Assert.Equal(["left n2 Left", "left n3 Dead"], bench.Events);
    }

    [Fact]
    public void Accusations_with_an_old_incarnation_or_about_unknown_nodes_are_ignored()
    {
        var bench = WithNodes(1);
        bench.Hear(Alive(2, incarnation: 5));
        bench.Hear(Suspect(2, from: 3, incarnation: 4), Dead(2, from: 3, incarnation: 4));
        bench.Hear(Suspect(7, from: 3), Dead(7, from: 3));

        Assert.Equal(NodeState.Alive, bench.FindState(2));
        Assert.Null(bench.FindState(7));
    }

    [Fact]
    public void Alive_message_from_another_address_cannot_take_the_name_of_a_live_node()
    {
        var bench = WithNodes(2);
        bench.Hear(Alive(2, incarnation: 9) with { Address = At(77) });

        Assert.Equal(At(2), bench.Core.Table.Find("n2")!.Address);
        Assert.Empty(bench.Events);
        Assert.Equal(SwimNoticeKind.NameConflict, Assert.Single(bench.Notices).Kind);
    }

    [Fact]
    public void Name_of_a_left_node_is_free_at_once_and_that_of_a_dead_node_later()
    {
        var bench = WithNodes(3);
        bench.Hear(Dead(2, from: 2), Dead(3, from: 2));
        bench.Hear(Alive(2) with { Address = At(77) }, Alive(3) with { Address = At(78) });

        Assert.Equal(At(77), bench.Core.Table.Find("n2")!.Address);
        Assert.Equal(NodeState.Dead, bench.FindState(3));

        bench.Pass(TimeSpan.FromSeconds(31));
        bench.Hear(Alive(3) with { Address = At(78) });

        Assert.Equal(NodeState.Alive, bench.FindState(3));
        Assert.Equal(At(78), bench.Core.Table.Find("n3")!.Address);
    }

    [Fact]
    public void IPv4_mapped_address_causes_no_name_conflict()
    {
        var bench = WithNodes(2);
        bench.Hear(
            Alive(2, incarnation: 2) with
            {
                Address = new GossipAddress(IPAddress.Parse("::ffff:10.0.0.2"), 7946),
            }
        );

        Assert.Empty(bench.Notices);
        Assert.Equal(2u, bench.GetIncarnation(2));
    }

    [Fact]
    public void Leaving_node_announces_its_leave_and_ignores_alive_messages_about_itself()
    {
        var bench = WithNodes(2, Quiet with { GossipInterval = TimeSpan.FromMilliseconds(200) });
        bench.Step(new SwimInput.Leave());
        Assert.False(bench.Core.HasLeft);
        bench.Pass(TimeSpan.FromSeconds(3));

        Assert.True(bench.Core.HasLeft);
        Assert.Contains(bench.SentTo(2), message => message is SwimMessage.Dead { Node: "n1", From: "n1" });

        bench.Hear(new SwimMessage.Alive(9, "n1", At(1)));
        Assert.Equal(NodeState.Left, bench.FindState(1));
    }

    [Fact]
    public void Lone_node_leaves_at_once()
    {
        var bench = new SwimBench();
        bench.Step(new SwimInput.Leave());

        Assert.True(bench.Core.HasLeft);
    }

    [Fact]
    public void New_metadata_is_broadcast_with_a_new_incarnation()
    {
        var bench = WithNodes(2);
        bench.Step(new SwimInput.UpdateMeta([5]));

        Assert.Contains(
            bench.Told(),
            message => message is SwimMessage.Alive { Node: "n1", Incarnation: 2, Meta: [5] }
        );
    }

    [Fact]
    public void Nodes_beyond_the_limit_are_not_added()
    {
        var options = new SwimOptions
        {
            Name = "n1",
            Address = At(1),
            NodesMax = 2,
            Profile = Quiet,
        };
        var core = new SwimCore(options, new SwimBench(), new Random(1), TimeSpan.Zero);
        var effects = new SwimEffects();
        core.Step(new SwimInput.PacketReceived(At(9), [Alive(2), Alive(3)]), TimeSpan.Zero, effects);

        Assert.Equal(2, core.Table.Count);
        Assert.Equal(SwimNoticeKind.TooManyNodes, Assert.Single(effects.Notices).Kind);
    }

    private static TimeSpan Deadline(SwimBench bench) =>
        bench.Core.Claims.FindSuspicion("n2")?.Deadline ?? TimeSpan.MaxValue;

    /// <summary>Bug: the log named the node that was accused, and operators look for the accuser.</summary>
    [Fact]
    public void A_refutation_names_the_accuser()
    {
        var bench = WithNodes(3);
        bench.Hear(Suspect(1, from: 2, bench.GetIncarnation(1)));
        bench.Hear(Dead(1, from: 3, bench.GetIncarnation(1)));
        bench.Hear(Alive(1, incarnation: 9));

        Assert.Equal(
            ["n2", "n3", ""],
            bench.Notices.Where(it => it.Kind == SwimNoticeKind.Refuted).Select(it => it.Node)
        );
    }
}
