using System.Net;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Tunnels;
using Praetor.TestKit.Pools;
using Xunit;

namespace Praetor.Gossip.Tests.Pool;

/// <summary>
/// Goal: the whole protocol works by names. Method: all members advertise the same address, at which none listens.
/// </summary>
public sealed class TunnelTests
{
    private readonly PoolWorld _world = new();

    [Fact]
    public void Probes_and_queries_need_one_tunnel_from_each_member_to_each_other() =>
        _world.Run(async world =>
        {
            var (tunnels, members) = await StartAsync(world);

            var requested = await members[0]
                .Pool.QueryAsync(new PoolQuery { Name = "q", WantsAcks = true }, CancellationToken.None);
            await world.PassAsync(TimeSpan.FromMinutes(1));

            Assert.Equal(3, requested.Acks.Count);
            // The seventh carries the first member's acknowledgement of its own query.
            Assert.Equal(7, tunnels.PacketTunnels);
            // A coordinate is learned only from the response to a packet.
            Assert.All(
                members,
                static it =>
                    Assert.Equal((3, 0, 2), (it.Alive, it.Pool.View.Numbers.HealthScore, it.Pool.View.Places.Count))
            );
        });

    [Fact]
    public void Members_fail_without_tunnels_and_reconnect_by_name() =>
        _world.Run(async world =>
        {
            var (tunnels, members) = await StartAsync(world);

            tunnels.IsDown = true;
            tunnels.CloseAll();
            await world.UntilAsync("each is alone", () => members.All(static it => it.Alive == 1));
            await world.PassAsync(TimeSpan.FromMinutes(2));
            Assert.Equal(MemberStatus.Failed, members[0].FindStatus(members[1]));

            tunnels.IsDown = false;
            await world.UntilAsync("all are back", () => members.All(static it => it.Alive == 3));
        });

    /// <summary>Bug: behind a gateway that hung, a server was declared failed every minute.</summary>
    [Fact]
    public void Tunnels_that_hang_are_replaced() =>
        _world.Run(async world =>
        {
            var (tunnels, members) = await StartAsync(world);
            await world.PassAsync(TimeSpan.FromMinutes(1));

            tunnels.HangAll();
            await world.PassAsync(TimeSpan.FromMinutes(1));

            var requested = await members[0]
                .Pool.QueryAsync(new PoolQuery { Name = "q", WantsAcks = true }, CancellationToken.None);
            Assert.True(requested.Acks.Count > 1);
            Assert.All(members, static it => Assert.Equal(3, it.Alive));
        });

    [Fact]
    public void Join_that_finds_no_route_says_so() =>
        _world.Run(async world =>
        {
            var pool = new MemoryTunnels(world).Start("a.dc1").Pool;

            var result = await pool.JoinAsync(["*.dc9/192.0.2.2"], ignoresOldEvents: true, CancellationToken.None);

            Assert.EndsWith("no route to *.dc9", Assert.Single(result.Errors), StringComparison.Ordinal);
        });

    [Fact]
    public void Frame_consists_of_a_length_and_a_packet() =>
        Assert.Equal([0, 0, 0, 2, 7, 8], PacketFrames.Encode([7, 8]));

    [Theory]
    [InlineData("00010000")]
    [InlineData("ffffffff")]
    [InlineData("0000000507")]
    public void Frame_that_is_too_large_or_cut_off_ends_its_tunnel(string hex) =>
        _world.Run(async world =>
        {
            using var tunnel = new MemoryStream(Convert.FromHexString(hex));
            await Assert.ThrowsAnyAsync<IOException>(() =>
                world.Start(1).Pool.ServePacketsAsync(tunnel, IPAddress.Loopback, CancellationToken.None)
            );
        });

    private static async Task<(MemoryTunnels, PoolMember[])> StartAsync(PoolWorld world)
    {
        var tunnels = new MemoryTunnels(world);
        PoolMember[] members = [tunnels.Start("a.dc1"), tunnels.Start("a.dc2"), tunnels.Start("a.dc3")];
        foreach (var member in members[1..])
        {
            await member.Pool.JoinAsync(["*.dc1/192.0.2.2"], ignoresOldEvents: true, CancellationToken.None);
        }

        await world.UntilAsync("all know all", () => members.All(static it => it.Alive == 3));
        return (tunnels, members);
    }
}
