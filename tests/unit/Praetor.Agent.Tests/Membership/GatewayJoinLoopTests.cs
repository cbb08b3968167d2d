using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Membership;
using Praetor.TestKit.Configuration;
using Praetor.TestKit.Pools;
using Xunit;
using PoolWorld = Praetor.TestKit.Pools.PoolWorld;

namespace Praetor.Agent.Tests.Membership;

public sealed class GatewayJoinLoopTests
{
    [Theory]
    [InlineData("10.0.0.1", "10.0.0.1 8443")]
    [InlineData("10.0.0.1:443", "10.0.0.1 443")]
    [InlineData("[fd00::1]:443", "fd00::1 443")]
    [InlineData("fd00::1", "fd00::1 8443")]
    [InlineData("gw.example.com", "gw.example.com 8443")]
    [InlineData("gw.example.com:443", "gw.example.com 443")]
    [InlineData("gw.example.com:70000", null)]
    [InlineData(":443", null)]
    [InlineData("", null)]
    public void Gateway_is_a_host_with_or_without_a_port(string text, string? expected) =>
        Assert.Equal(expected, GatewayJoinLoop.ParseAddress(text) is { } it ? $"{it.Host} {it.Port}" : null);

    [Fact]
    public void Secondary_joins_the_primary_once_it_is_reachable_and_then_each_datacenter_with_known_gateways() =>
        new PoolWorld().Run(async world =>
        {
            var tunnels = new MemoryTunnels(world) { IsDown = true };
            var (own, primary, third) = (tunnels.Start("b.dc2"), tunnels.Start("a.dc1"), tunnels.Start("c.dc3"));
            var (known, searches) = (new List<string>(), 0);
            IReadOnlyList<DnsEndPoint> gateways = [];
            var seams = new GatewayJoinSeams(
                () => known,
                found => gateways = found,
                (_, _) => Task.FromResult<IReadOnlyList<string>>(++searches < 3 ? [] : ["10.0.0.7"])
            );
            var config = new ScriptedMachine()
                .Load("-dev", "-datacenter=dc2", "-primary-gateway=provider=x", "-hcl", "primary_datacenter = \"dc1\"")
                .Config;
            Assert.NotNull(config);
            own.Run(
                "join",
                new GatewayJoinLoop(own.Pool, config, seams, world.World, NullLogger<GatewayJoinLoop>.Instance).RunAsync
            );

            await world.UntilAsync(
                "the provider is asked until it knows a gateway",
                () => gateways is [{ Host: "10.0.0.7" }]
            );
            tunnels.IsDown = false;
            await world.UntilAsync("the primary is joined", () => primary.Alive == 2);
            await world.PassAsync(TimeSpan.FromMinutes(1));
            Assert.Equal(1, third.Alive);

            known.Add("dc3");
            await world.UntilAsync("the third is joined", () => third.Alive == 3);
        });
}
