using Praetor.Consensus;
using Praetor.Model.Operations;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.RaftPeers;

/// <summary>Goal: the Raft cluster follows gossip. Method: whole servers, connected in memory.</summary>
public sealed class RaftPeersReconcilerTests
{
    /// <summary>Bug: the server waited up to a minute for the full reconciliation, even after its restart.</summary>
    [Fact]
    public async Task Live_server_that_was_removed_is_added_again_before_the_full_reconciliation()
    {
        await using var cluster = new ServerCluster();
        var leader = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        var id = (await cluster.StartAsync(new ClusterServerOptions("b", 8402))).Options.Id;
        await cluster.UntilAsync("b votes", () => leader.Raft.Configuration.IsVoter(id));

        var request = new RaftPeerRequest { ID = id.Value };
        await cluster.UntilAsync(
            "b is removed",
            async () =>
                (await leader.Link.CallAsync(OperatorMethods.RaftRemovePeerByID, request, default)).Error is null
        );

        // The timeout of this wait is shorter than the interval of the full reconciliation.
        await cluster.UntilAsync("b is a peer again", () => leader.Raft.Configuration.Find(id) is not null);
    }

    [Fact]
    public async Task A_server_that_joins_is_added_and_one_that_leaves_is_removed()
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });

        // A read replica, because autopilot may give any other server a vote at once, and the first could then not
        // remove it alone.
        var second = await cluster.StartAsync(new ClusterServerOptions("b", 8402) { IsReadReplica = true });
        await cluster.UntilAsync("the second follows", () => second.Raft.Leader?.Id == first.Options.Id);

        await cluster.LeaveAsync(second);
        await cluster.UntilAsync("the second is removed", () => first.Raft.Configuration.Servers.Count == 1);
        Assert.True(first.Raft.IsLeader);
    }

    /// <summary>Bug: one shared address counted as proof of the same cluster.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task A_server_of_another_cluster_is_not_added(bool isConsulWithAcls, bool isBootstrap)
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.UntilAsync("the first leads", () => first.Raft.IsReadyLeader);
        var other = new ClusterServerOptions("b", 8402) { Build = "1.16.4:", IsBootstrap = isBootstrap };
        cluster.AddElsewhere(
            other,
            isConsulWithAcls ? null : [other.Id, new ServerId("lost")],
            ["127.0.0.1:8402", "127.0.0.1:8401"]
        );

        await cluster.UntilAsync(
            "it is logged",
            () =>
                cluster.Log.Lines.Any(static it =>
                    it.Text.StartsWith("Server b belongs to another Raft cluster", StringComparison.Ordinal)
                )
        );

        // When a third one is in the cluster, the second has been decided on.
        await cluster.StartAsync(new ClusterServerOptions("c", 8403));
        await cluster.UntilAsync("the third is added", () => first.Raft.Configuration.Servers.Count > 1);
        Assert.Equal(
            ["127.0.0.1:8401", "127.0.0.1:8403"],
            first.Raft.Configuration.Servers.Select(static it => it.Address)
        );
    }

    /// <summary>
    /// Bug: all servers were started at new addresses, and autopilot removed one before it was back. Its old addresses
    /// looked like another cluster.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_server_that_remembers_this_cluster_at_old_addresses_is_added(bool hasAccessControl)
    {
        await using var cluster = new ServerCluster { IsGuardedElsewhere = hasAccessControl };
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.UntilAsync("the first leads", () => first.Raft.IsReadyLeader);
        cluster.AddElsewhere(
            new ClusterServerOptions("b", 8402),
            [first.Options.Id],
            ["10.0.0.1:8300", "10.0.0.2:8300"]
        );

        await cluster.UntilAsync("it is added", () => first.Raft.Configuration.Servers.Count == 2);
    }

    /// <summary>
    /// Bug: it was added without knowing whether it has a cluster of its own, whose data the leader's log would
    /// replace.
    /// </summary>
    [Fact]
    public async Task A_server_that_does_not_respond_is_not_added_until_it_does()
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.UntilAsync("the first leads", () => first.Raft.IsReadyLeader);
        cluster.AddSilent(new ClusterServerOptions("b", 8402));
        await cluster.UntilAsync(
            "it is logged",
            () =>
                cluster.Log.Lines.Any(static it =>
                    it.Text.StartsWith("Server b at 127.0.0.1:8402 cannot be added", StringComparison.Ordinal)
                )
        );
        Assert.Single(first.Raft.Configuration.Servers);

        var second = await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        await cluster.UntilAsync("the second follows", () => second.Raft.Leader?.Id == first.Options.Id);
    }

    /// <summary>Bug: the check had no deadline of its own, so that it held back autopilot.</summary>
    [Fact]
    public async Task Leader_stops_waiting_for_a_new_server_that_hangs()
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.UntilAsync("the first leads", () => first.Raft.IsReadyLeader);
        var hung = new ClusterServerOptions("b", 8402);
        cluster.HungAddress = hung.Address;

        cluster.AddSilent(hung);

        await cluster.UntilAsync(
            "the timeout is logged",
            () =>
                cluster.Log.Lines.Any(static it =>
                    it.Text.StartsWith("Server b at 127.0.0.1:8402 cannot be added", StringComparison.Ordinal)
                )
        );
    }

    [Fact]
    public async Task A_server_that_lost_its_data_replaces_the_one_at_its_address()
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        var second = await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        await cluster.UntilAsync("the second follows", () => second.Raft.Leader?.Id == first.Options.Id);

        await cluster.KillAsync(second);
        var replaced = await cluster.StartAsync(new ClusterServerOptions("b", 8402) { Id = new ServerId("new-id") });

        await cluster.UntilAsync(
            "the new one takes the old one's place",
            () =>
                replaced.Raft.Configuration.Servers is [var one, var other]
                && one.Id == first.Options.Id
                && other.Id == replaced.Options.Id
        );
    }
}
