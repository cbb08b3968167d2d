using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;
using Xunit;
using static Praetor.Gossip.Tests.Swim.SwimBench;

namespace Praetor.Gossip.Tests.Swim;

public sealed class StateExchangeTests
{
    [Fact]
    public void Join_sends_the_local_state_and_merges_the_remote_one()
    {
        var bench = new SwimBench();
        bench.Forget();
        bench.Step(new SwimInput.Join(11, At(2)));
        var stream = Assert.Single(bench.Streams);
        var ours = Assert.IsType<SwimMessage.PushPull>(SwimMessageCodec.DecodeFromStream(stream.Message));
        bench.Step(new SwimInput.StreamResponseReceived(stream.Stream, State(Node(2), Node(3))));

        Assert.True(ours.IsJoin);
        Assert.Equal("n1", Assert.Single(ours.Nodes).Name);
        Assert.Equal([9], ours.UserState);
        Assert.Equal(["joined n2", "joined n3", "state 05 True"], bench.Events);
        Assert.Equal([new JoinEnd(11, null)], bench.Joins);
    }

    [Fact]
    public void Push_pull_gets_the_local_state_before_the_remote_one_is_merged()
    {
        var bench = new SwimBench();
        bench.Step(new SwimInput.StreamRequested(3, State(Node(2))));

        var response = Assert.Single(bench.Responses);
        var ours = Assert.IsType<SwimMessage.PushPull>(SwimMessageCodec.DecodeFromStream(response.Message));
        Assert.Equal(3, response.Ticket);
        Assert.Equal(["n1"], ours.Nodes.Select(node => node.Name));
        Assert.Equal(NodeState.Alive, bench.FindState(2));
    }

    [Fact]
    public void Merge_suspects_remotely_dead_nodes_and_accepts_left_ones()
    {
        var bench = WithNodes(4);
        bench.Step(
            new SwimInput.StreamRequested(
                1,
                State(
                    Node(2) with
                    {
                        State = NodeState.Dead,
                    },
                    Node(3) with
                    {
                        State = NodeState.Left,
                    },
                    Node(4) with
                    {
                        State = NodeState.Suspect,
                    }
                )
            )
        );

        Assert.Equal(NodeState.Suspect, bench.FindState(2));
        Assert.Equal(NodeState.Left, bench.FindState(3));
        Assert.Equal(NodeState.Suspect, bench.FindState(4));
    }

    [Fact]
    public void A_pool_that_is_rejected_is_not_merged()
    {
        var bench = new SwimBench { MergeRejection = "another datacenter" };
        bench.Step(new SwimInput.Join(1, At(2)));
        bench.Step(new SwimInput.StreamResponseReceived(bench.Streams[0].Stream, State(Node(2))));

        Assert.Equal([new JoinEnd(1, "another datacenter")], bench.Joins);
        Assert.Null(bench.FindState(2));
    }

    [Fact]
    public void Join_fails_between_incompatible_protocol_versions()
    {
        var bench = new SwimBench();
        bench.Step(new SwimInput.Join(1, At(2)));
        var old = Node(2) with { Versions = ProtocolVersions.Serf with { Max = 1, Current = 1 } };
        bench.Step(new SwimInput.StreamResponseReceived(bench.Streams[0].Stream, State(old)));

        Assert.Equal("Node 'n1' protocol version (2) is incompatible: [1, 1]", Assert.Single(bench.Joins).Error);
    }

    [Theory]
    [InlineData("refused")]
    public void A_failed_join_says_why(string reason)
    {
        var bench = new SwimBench();
        bench.Step(new SwimInput.Join(1, At(2)));
        bench.Step(new SwimInput.StreamFailed(bench.Streams[0].Stream, reason));
        bench.Step(new SwimInput.Join(2, At(2)));
        bench.Step(new SwimInput.StreamResponseReceived(bench.Streams[1].Stream, new SwimMessage.Error("no")));
        bench.Step(new SwimInput.StreamResponseReceived(bench.Streams[1].Stream, State(Node(2))));

        Assert.Equal([new JoinEnd(1, "refused"), new JoinEnd(2, "remote error: no")], bench.Joins);
        Assert.Null(bench.FindState(2));
    }

    [Fact]
    public void Node_periodically_exchanges_its_state_with_a_live_node()
    {
        var bench = WithNodes(3, Quiet with { PushPullInterval = TimeSpan.FromSeconds(30) });
        bench.Hear(Dead(3, from: 2));
        bench.Pass(TimeSpan.FromSeconds(65));

        Assert.InRange(bench.Streams.Count, 2, 3);
        Assert.All(bench.Streams, stream => Assert.Equal(At(2), stream.To));
    }

    [Fact]
    public void Gossip_goes_to_a_few_nodes_per_round_and_to_dead_nodes_only_for_a_while()
    {
        var bench = WithNodes(8, Quiet with { GossipInterval = TimeSpan.FromMilliseconds(200) });
        bench.Hear(Dead(2, from: 3));
        bench.Pass(TimeSpan.FromSeconds(4));

        Assert.Contains(bench.SentTo(2), message => message is SwimMessage.Dead { Node: "n2" });
        Assert.All(bench.Packets, packet => Assert.InRange(packet.Messages.Sum(m => 2 + m.Length), 1, 1400 - 7));

        bench.Pass(TimeSpan.FromSeconds(31));
        bench.Forget();
        bench.Hear(Alive(3, incarnation: 2));
        bench.Pass(TimeSpan.FromSeconds(4));
        Assert.NotEmpty(bench.Packets);
        Assert.Empty(bench.SentTo(2));
    }

    [Fact]
    public void User_messages_and_pings_are_accepted_over_streams()
    {
        var bench = WithNodes(2);
        bench.Step(new SwimInput.StreamRequested(1, new SwimMessage.User(new byte[] { 0xab })));
        bench.Step(new SwimInput.StreamRequested(2, new SwimMessage.Ping(6, "n1")));
        bench.Step(new SwimInput.StreamRequested(3, new SwimMessage.Ping(7, "n8")));

        Assert.Equal(["user AB"], bench.Events);
        Assert.Equal(2, Assert.Single(bench.Responses).Ticket);
    }

    private static PushPullNode Node(int node) =>
        new("n" + node, At(node), 1, NodeState.Alive) { Versions = ProtocolVersions.Serf };

    private static SwimMessage.PushPull State(params PushPullNode[] nodes) => new(true, nodes, [5]);
}
