using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;
using Xunit;
using static Praetor.Gossip.Tests.Swim.SwimBench;

namespace Praetor.Gossip.Tests.Swim;

public sealed class ProberTests
{
    private static readonly SwimProfile Probing = Quiet with { ProbeInterval = TimeSpan.FromSeconds(1) };

    [Fact]
    public void Acknowledged_ping_reports_its_round_trip_time()
    {
        var bench = WithNodes(2, Probing);
        var ping = PingTo(bench, 2);
        bench.Pass(TimeSpan.FromMilliseconds(20));
        bench.Hear(new SwimMessage.Ack(ping.Sequence, [1]));

        Assert.Equal(new PingSource(At(1).Address, 7946, "n1"), ping.Source);
        Assert.Equal(["ping n2 20"], bench.Events);
    }

    /// <summary>
    /// Bug: after a stall of its own process a node suspected the one whose ack waited in its socket.
    /// </summary>
    [Fact]
    public void A_probe_that_a_stall_interrupts_suspects_no_node()
    {
        var bench = WithNodes(2, Probing);
        PingTo(bench, 2);
        bench.Stall(TimeSpan.FromSeconds(3));

        Assert.Equal(NodeState.Alive, bench.FindState(2));
    }

    [Fact]
    public void Every_node_is_probed_once_a_round()
    {
        var bench = WithNodes(6, Probing);
        for (var round = 0; round < 3; round++)
        {
            var probed = new List<int>();
            for (var probe = 0; probe < 5; probe++)
            {
                var (node, sequence) = NextProbe(bench);
                bench.Hear(new SwimMessage.Ack(sequence, null));
                probed.Add(node);
            }

            Assert.Equal([2, 3, 4, 5, 6], probed.Order());
        }
    }

    [Fact]
    public void Silent_node_is_probed_indirectly_and_over_a_stream_and_then_suspected()
    {
        var bench = WithNodes(6, Probing);
        var (silent, sequence) = NextProbe(bench);
        bench.Forget();
        bench.Pass(TimeSpan.FromMilliseconds(500));

        var indirect = Enumerable.Range(2, 5).SelectMany(bench.SentTo).OfType<SwimMessage.IndirectPing>().ToList();
        Assert.Equal(3, indirect.Count);
        Assert.All(indirect, ping => Assert.True(ping is { WantsNack: true } && ping.Sequence == sequence));
        Assert.Empty(bench.SentTo(silent).OfType<SwimMessage.IndirectPing>());
        Assert.Equal(At(silent), Assert.Single(bench.Streams).To);

        bench.Pass(TimeSpan.FromMilliseconds(500));
        Assert.Equal(NodeState.Suspect, bench.FindState(silent));
        Assert.Equal(3, bench.Core.Awareness.Score);
    }

    [Fact]
    public void Nacks_keep_a_failed_probe_from_worsening_the_health_score()
    {
        var bench = WithNodes(6, Probing);
        var (silent, sequence) = NextProbe(bench);
        bench.Pass(TimeSpan.FromMilliseconds(600));
        bench.Hear(new SwimMessage.Nack(sequence), new SwimMessage.Nack(sequence), new SwimMessage.Nack(sequence));
        bench.Pass(TimeSpan.FromMilliseconds(400));

        Assert.Equal(NodeState.Suspect, bench.FindState(silent));
        Assert.Equal(0, bench.Core.Awareness.Score);
    }

    [Fact]
    public void Indirect_ack_ends_the_probe()
    {
        var bench = WithNodes(6, Probing);
        var (silent, sequence) = NextProbe(bench);
        bench.Pass(TimeSpan.FromMilliseconds(600));
        bench.Hear(new SwimMessage.Ack(sequence, null));
        bench.Pass(TimeSpan.FromMilliseconds(399));

        Assert.Equal(NodeState.Alive, bench.FindState(silent));
        Assert.DoesNotContain(bench.Events, it => it.StartsWith("ping", StringComparison.Ordinal));
    }

    [Fact]
    public void Node_that_responds_only_over_streams_stays_alive_and_causes_a_notice()
    {
        var bench = WithNodes(2, Probing);
        var (silent, sequence) = NextProbe(bench);
        bench.Pass(TimeSpan.FromMilliseconds(600));
        var stream = Assert.Single(bench.Streams);
        bench.Step(new SwimInput.StreamResponseReceived(stream.Stream, new SwimMessage.Ack(sequence, null)));
        bench.Pass(TimeSpan.FromMilliseconds(400));

        Assert.Equal(NodeState.Alive, bench.FindState(silent));
        Assert.Equal(SwimNoticeKind.OnlyStreamsPass, Assert.Single(bench.Notices).Kind);
    }

    [Fact]
    public void Ping_to_a_suspect_carries_the_suspicion()
    {
        var bench = WithNodes(2, Probing);
        bench.Hear(Suspect(2, from: 3));
        NextProbe(bench);

        Assert.Contains(new SwimMessage.Suspect(1, "n2", "n1"), bench.SentTo(2));
        Assert.Contains(bench.Packets, packet => packet.To == At(2) && packet.WithChecksum);
    }

    [Fact]
    public void Node_with_a_bad_health_score_waits_longer_for_an_ack()
    {
        var bench = WithNodes(2, Probing);
        bench.Core.Awareness.Apply(3);
        var (silent, _) = NextProbe(bench);
        bench.Pass(TimeSpan.FromMilliseconds(3999));
        Assert.Equal(NodeState.Alive, bench.FindState(silent));
        bench.Pass(TimeSpan.FromMilliseconds(1));

        Assert.Equal(NodeState.Suspect, bench.FindState(silent));
    }

    [Fact]
    public void Ping_is_acknowledged_with_the_payload_unless_it_names_another_node()
    {
        var bench = WithNodes(2);
        bench.Hear(new SwimMessage.Ping(4, "n1") { Source = new PingSource(At(2).Address, 7946, "n2") });
        bench.Hear(new SwimMessage.Ping(5, "other") { Source = new PingSource(At(2).Address, 7946, "n2") });

        var ack = Assert.Single(bench.SentTo(2).OfType<SwimMessage.Ack>());
        Assert.Equal(4u, ack.Sequence);
        Assert.Equal([7], ack.Payload);
    }

    [Fact]
    public void Indirect_ping_and_its_ack_are_relayed()
    {
        var bench = WithNodes(3);
        bench.Hear(IndirectPing(40));
        var ping = Assert.Single(bench.SentTo(3).OfType<SwimMessage.Ping>());
        bench.Hear(new SwimMessage.Ack(ping.Sequence, [9]));
        bench.Pass(TimeSpan.FromSeconds(2));

        Assert.Equal(new SwimMessage.Ack(40, null), Assert.Single(bench.SentTo(2).OfType<SwimMessage.Ack>()));
        Assert.Empty(bench.SentTo(2).OfType<SwimMessage.Nack>());
    }

    [Fact]
    public void Indirect_ping_without_a_response_gets_a_nack()
    {
        var bench = WithNodes(3);
        bench.Hear(IndirectPing(40));
        bench.Pass(TimeSpan.FromMilliseconds(500));

        Assert.Equal(new SwimMessage.Nack(40), Assert.Single(bench.SentTo(2).OfType<SwimMessage.Nack>()));
    }

    private static SwimMessage.IndirectPing IndirectPing(uint sequence) =>
        new(sequence, At(3), "n3") { WantsNack = true, Source = new PingSource(At(2).Address, 7946, "n2") };

    private static SwimMessage.Ping PingTo(SwimBench bench, int node)
    {
        NextProbe(bench);
        return Assert.Single(bench.SentTo(node).OfType<SwimMessage.Ping>());
    }

    private static (int Node, uint Sequence) NextProbe(SwimBench bench)
    {
        bench.Packets.Clear();
        bench.Pass(bench.Core.NextDeadline - bench.Now);
        var packet = bench.Packets.Single(it => SwimMessageCodec.Decode(it.Messages[0].Span) is SwimMessage.Ping);
        var ping = (SwimMessage.Ping)SwimMessageCodec.Decode(packet.Messages[0].Span);
        return (int.Parse(ping.Node[1..], System.Globalization.CultureInfo.InvariantCulture), ping.Sequence);
    }
}
