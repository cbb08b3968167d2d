using Praetor.Agent.Diagnosis;
using Praetor.Agent.Tests.Servers;
using Praetor.Gossip.Pool;
using Praetor.Model.Diagnosis;
using Praetor.TestKit.Pools;
using Xunit;

namespace Praetor.Agent.Tests.Diagnosis;

public sealed class OwnReportTests
{
    /// <summary>
    /// After a split brain, each side may have removed the other's servers. Then only gossip sees both copies.
    /// </summary>
    [Fact]
    public void Copy_of_a_server_is_reported_for_as_long_as_it_runs() =>
        new PoolWorld().Run(static async pools =>
        {
            var servers = await pools.StartPoolAsync(2, AsServer);
            var own = new OwnReport(servers[0].Pool, static () => new AgentReport(), pools.World);
            var copy = pools.Start(
                3,
                options => AsServer(options with { Member = options.Member with { Name = servers[1].Name } })
            );
            await copy.JoinAsync(servers[0]);
            await pools.UntilAsync("the conflict is seen", () => !servers[0].Pool.View.SecondAddresses.IsEmpty);

            Assert.Equal(
                [new CopiedServer { Node = servers[1].Name, Addresses = $"{servers[1].Address} and {copy.Address}" }],
                (await own.MakeAsync("", CancellationToken.None)).Value.CopiedServers
            );

            await copy.StopAsync();
            Assert.Empty((await own.MakeAsync("", CancellationToken.None)).Value.CopiedServers ?? []);
        });

    [Fact]
    public void Copy_that_only_the_WAN_pool_has_seen_is_reported() =>
        new PoolWorld().Run(static async pools =>
        {
            var lan = pools.Start(1, AsServer);
            var (wan, copy) = (pools.Start(2, AsWanMember), pools.Start(3, AsWanMember));
            await copy.JoinAsync(wan);
            await pools.UntilAsync("the conflict is seen", () => !wan.Pool.View.SecondAddresses.IsEmpty);
            var own = new OwnReport(lan.Pool, static () => new AgentReport(), pools.World) { Wan = wan.Pool };

            var report = (await own.MakeAsync("", CancellationToken.None)).Value;

            Assert.Equal(lan.Name, Assert.Single(report.CopiedServers ?? []).Node);

            PoolOptions AsWanMember(PoolOptions options) =>
                AsServer(options with { Member = options.Member with { Name = $"{lan.Name}.dc1" } });
        });

    private static PoolOptions AsServer(PoolOptions options) =>
        options with
        {
            Member = options.Member with { Tags = RemoteServerLinkTests.Tags() },
        };
}
