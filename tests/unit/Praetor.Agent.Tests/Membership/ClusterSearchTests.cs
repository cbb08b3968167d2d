using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Membership;
using Praetor.Foundation.Storage;
using Praetor.TestKit.Pools;
using Xunit;
using PoolWorld = Praetor.TestKit.Pools.PoolWorld;

namespace Praetor.Agent.Tests.Membership;

public sealed class ClusterSearchTests
{
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(5);

    private readonly PoolWorld _world = new();

    [Theory]
    [InlineData(false)]
    [InlineData(false, "10.0.0.1", "10.0.0.1:8301")]
    [InlineData(true, "10.0.0.1", "10.0.0.2")]
    [InlineData(true, "10.0.0.1:9301")]
    [InlineData(true, "servers.example.com")]
    [InlineData(true, "provider=aws tag_key=consul tag_value=server")]
    public void Only_a_server_with_the_address_of_another_host_searches(bool searches, params string[] addresses) =>
        _world.Run(world =>
        {
            var search = Create(world.Start(1, port: 8301), addresses);

            Assert.Equal(!searches, search.IsFinished);
            return Task.CompletedTask;
        });

    [Fact]
    public void Search_finds_a_late_server_behind_an_address_that_does_not_respond() =>
        _world.Run(async world =>
        {
            var own = world.Start(1, port: 8301);
            world.Network.GetSide = static it => it.GetAddressBytes()[^1] == 9 ? 1 : 0;
            var search = Create(own, "10.0.0.9", "10.0.0.1", "10.0.0.2");
            var running = search.RunAsync(() => own.Alive == 1, static (_, _) => throw new IOException(), default);
            await world.PassAsync(Duration / 2);
            world.Start(2, port: 8301);

            await world.PassAsync(Duration * 0.4);
            Assert.Equal((2, false), (own.Alive, search.IsFinished));
            await world.PassAsync(Duration * 0.2);
            Assert.True(search.IsFinished);
            await running;
        });

    /// <summary>Bug: the first server from <c>init</c> has no join addresses, and elected itself from an old disk snapshot.</summary>
    [Theory]
    [InlineData("consul", false)]
    [InlineData("node", true)]
    public void Server_without_join_addresses_waits_only_if_its_rejoin_finds_another_server(
        string role,
        bool isFinished
    ) =>
        _world.Run(async world =>
        {
            var disk = new MemoryDisk();
            var tags = new Dictionary<string, string> { ["role"] = role };
            var other = world.Start(2, options => options with { Member = options.Member with { Tags = tags } });
            var before = Start();
            await before.JoinAsync(other);
            await world.PassAsync(Duration);
            await before.StopAsync();

            var search = Create(Start());
            var wasFinished = search.IsFinished;
            for (var round = 0; round < 100; round++)
            {
                await world.PassAsync(TimeSpan.FromMilliseconds(1));
                wasFinished |= search.IsFinished && !isFinished;
            }

            Assert.Equal((false, isFinished), (wasFinished, search.IsFinished));

            PoolMember Start() =>
                world.Start(1, static options => options with { SnapshotPath = "serf/local.snapshot" }, disk);
        });

    private ClusterSearch Create(PoolMember member, params string[] addresses) =>
        new(member.Pool, addresses, Duration, _world.World, NullLogger<ClusterSearch>.Instance);
}
