using Praetor.Gossip.Encryption;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;
using Praetor.TestKit;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Gossip.Captures;
using Xunit;

namespace Praetor.Gossip.Tests.Simulation;

/// <summary>
/// Goal: a peer that is in the pool and lies harms no other member. Method: what it says is well formed and wrong.
/// </summary>
public sealed class HostilePeerTests
{
    [Theory]
    [InlineData("serf-plain", 1)]
    [InlineData("lan-consul", 2)]
    public void Mutated_traffic_neither_crashes_a_member_nor_makes_its_memory_grow_without_bound(string pool, int seed)
    {
        var network = new GossipNetwork(TestSeeds.Shift(seed));
        var member = new GossipMember(network, 1, SwimProfile.Lan) { OnEvent = static _ => { } };
        var packets = Capture.Frames(pool).Where(frame => frame.Kind == FrameKind.Packet).SelectMany(f => f.Messages);
        var streams = Capture.Frames(pool).Where(frame => frame.Kind != FrameKind.Packet).SelectMany(f => f.Messages);
        var ofPackets = new Mutator(new Random(TestSeeds.Shift(seed)), [.. packets]);
        var ofStreams = new Mutator(new Random(TestSeeds.Shift(seed)), [.. streams]);
        for (var round = 0; round < 5000; round++)
        {
            if (TryDecode(ofPackets.Next(), isStream: false) is { } message)
            {
                member.Step(new SwimInput.PacketReceived(GossipMember.ComputeAddress(2), [message]));
            }

            if (round % 10 == 0 && TryDecode(ofStreams.Next(), isStream: true) is { } request)
            {
                member.Respond(request);
            }

            network.Run(TimeSpan.FromMilliseconds(20));
        }

        member.Notices.Clear();
        Assert.Equal(NodeState.Alive, member.Core.Swim.Self.State);
        Assert.Equal(MemberStatus.Alive, member.GetStatus(member));
        Assert.InRange(member.Core.Intents.Count, 0, 4096);
    }

    [Fact]
    public void Members_survive_corrupted_traffic_in_every_kind_of_pool()
    {
        // A slice of what the scenario gossip-fuzz does a million times, which measures memory too.
        foreach (var fuzz in GossipFuzz.CreateForAllPools(seed: TestSeeds.Shift(7)))
        {
            for (var round = 0; round < 2000; round++)
            {
                fuzz.Round();
            }

            Assert.InRange(fuzz.Stepped, 200, 2000);
            Assert.InRange(fuzz.Members, 1, 500);
        }
    }

    [Fact]
    public void Forged_members_are_bounded_even_while_dead_ones_are_remembered()
    {
        var network = new GossipNetwork(1);
        var member = new GossipMember(network, 1, SwimProfile.Lan, options => options with { MembersMax = 10 });
        for (var name = 0; name < 100; name++)
        {
            var lie = new SwimMessage.Alive(1, $"ghost-{name}", GossipMember.ComputeAddress(100 + name))
            {
                Versions = ProtocolVersions.Serf,
            };
            member.Step(new SwimInput.PacketReceived(GossipMember.ComputeAddress(2), [lie]));
            network.Run(TimeSpan.FromSeconds(30));
        }

        Assert.Equal(10, member.Core.Members.Count);
        Assert.Contains(member.Notices, it => it.Kind == SwimNoticeKind.TooManyNodes);
    }

    [Fact]
    public void Leaving_member_does_not_remove_itself_on_a_prune_message()
    {
        var network = new GossipNetwork(1);
        var members = Enumerable.Range(0, 3).Select(it => new GossipMember(network, it, SwimProfile.Lan)).ToList();
        members.ForEach(member => member.Join(members[0]));
        network.Run(TimeSpan.FromSeconds(5));
        members[1].Step(new SerfInput.Leave());
        var prune = SerfCodec.Encode(new SerfMessage.Leave(1000, members[1].Name, Prune: true));
        members[1].Step(new SwimInput.PacketReceived(members[0].Address, [new SwimMessage.User(prune)]));
        network.Run(TimeSpan.FromSeconds(20));

        Assert.Equal(MemberStatus.Left, members[1].GetStatus(members[1]));
        Assert.True(members[1].Core.HasLeft);
    }

    [Theory]
    [InlineData(ulong.MaxValue)]
    [InlineData(ulong.MaxValue - 1)]
    public void Clocks_at_the_end_of_their_range_do_not_stop_events(ulong time)
    {
        var network = new GossipNetwork(1);
        var member = new GossipMember(network, 1, SwimProfile.Lan);
        var lie = SerfCodec.Encode(new SerfMessage.UserEvent(time, "lie"));
        member.Step(new SwimInput.PacketReceived(GossipMember.ComputeAddress(2), [new SwimMessage.User(lie)]));
        Assert.Null(member.Step(new SerfInput.FireEvent("truth", null, Coalesces: false)));

        Assert.Contains(member.Events.OfType<SerfEvent.User>(), it => it.Name == "truth");
        Assert.InRange(member.Core.Events.Clock.Time, 1ul, 10ul);
    }

    [Fact]
    public void Malformed_key_query_gets_a_failure()
    {
        var network = new GossipNetwork(1);
        var ring = Keyring.Create(new byte[16], []).Ring!;
        var members = Enumerable
            .Range(0, 2)
            .Select(it => new GossipMember(network, it, SwimProfile.Lan, options => options with { Keyring = ring }))
            .ToList();
        members[1].Join(members[0]);
        network.Run(TimeSpan.FromSeconds(5));
        members[0].Step(new SerfInput.StartQuery(1, InternalQueries.UseKey, [7, 0xff, 0xff]));
        network.Run(TimeSpan.FromSeconds(5));

        Assert.All(
            members[0].Events.OfType<SerfEvent.ResponseReceived>(),
            it => Assert.False(Assert.IsType<SerfMessage.KeyResponse>(SerfReader.Decode(it.Payload)).IsDone)
        );
        Assert.Equal(2, members[0].Events.OfType<SerfEvent.ResponseReceived>().Count());
    }

    private static SwimMessage? TryDecode(byte[] bytes, bool isStream)
    {
        try
        {
            return isStream ? SwimMessageCodec.DecodeFromStream(bytes) : SwimMessageCodec.Decode(bytes);
        }
        catch (GossipFormatException)
        {
            return null;
        }
    }
}
