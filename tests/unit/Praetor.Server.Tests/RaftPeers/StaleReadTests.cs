using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.RaftPeers;

public sealed class StaleReadTests
{
    /// <summary>
    /// Bug: a server without a leader reported a last contact of zero, as if its responses were as new as the leader's.
    /// </summary>
    [Fact]
    public async Task Server_that_lost_its_leader_says_how_old_its_responses_are()
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        var second = await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        await cluster.UntilAsync(
            "the second votes",
            () => second.Raft is { Leader: not null, Configuration.VoterCount: 2 }
        );

        await cluster.KillAsync(first);
        await cluster.UntilAsync("the second has no leader", () => second.Raft.Leader is null);

        var request = new DCSpecificRequest { AllowStale = true };
        var reply = await second.Link.CallAsync(CatalogMethods.ListNodes, request, CancellationToken.None);
        Assert.False(reply.Value.KnownLeader);
        Assert.True(reply.Value.LastContact.Nanoseconds > 0);
    }
}
