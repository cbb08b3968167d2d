using Praetor.Agent.Membership;
using Praetor.Gossip.Pool;
using Xunit;
using PoolWorld = Praetor.TestKit.Pools.PoolWorld;

namespace Praetor.Agent.Tests.Membership;

public sealed class PoolEventLoopTests
{
    private readonly PoolWorld _world = new(seed: 7);

    /// <summary>
    /// Bug: servers that had lost their data, and came back after they had failed, got the services of client agents
    /// only with the next periodic comparison, up to two minutes later.
    /// </summary>
    [Fact]
    public void Server_that_joins_is_reported_and_a_client_agent_is_not() =>
        _world.Run(async world =>
        {
            var (own, servers) = (world.Start(1, Tagged("node")), 0);
            var loop = new PoolEventLoop(own.Pool, static _ => { }, () => servers++, static _ => { });
            own.Run("events", loop.RunAsync);
            await world.Start(2, Tagged("node")).JoinAsync(own);
            await world.PassAsync(TimeSpan.FromSeconds(5));
            Assert.Equal(0, servers);

            var server = world.Start(3, Tagged("consul"));
            await server.JoinAsync(own);
            await world.UntilAsync("the server is reported", () => servers == 1);

            await server.StopAsync();
            await world.UntilAsync("the server has failed", () => own.Alive == 2);
            Assert.Equal(1, servers);
        });

    private static Func<PoolOptions, PoolOptions> Tagged(string role) =>
        options =>
            options with
            {
                Member = options.Member with
                {
                    Tags = new SortedList<string, string>
                    {
                        ["role"] = role,
                        ["dc"] = "dc1",
                        ["port"] = "8300",
                    },
                },
            };
}
