using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Autopilot;

/// <summary>
/// Goal: autopilot does on real servers what its rules say. Method: whole servers, connected in memory.
/// </summary>
public sealed class AutopilotDutyTests
{
    [Fact]
    public async Task Servers_that_join_vote_and_are_reported_healthy()
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        await cluster.StartAsync(new ClusterServerOptions("c", 8403) { IsReadReplica = true });

        await cluster.UntilAsync(
            "two voters and a non-voter",
            () => first.Raft.Configuration is { VoterCount: 2, Servers.Count: 3 }
        );
        ServerHealthReply? health = null;
        await cluster.UntilAsync(
            "all are healthy, and two vote",
            async () =>
            {
                // Any server responds, since it asks the leader.
                var requested = cluster.Servers[1].Link;
                var result = await requested.CallAsync(OperatorMethods.ServerHealth, new DCSpecificRequest(), default);
                return result.TryGet(out health, out _)
                    && health is { Healthy: true, Servers: [_, { Voter: true }, _] };
            }
        );
        Assert.Equal(["a", "b", "c"], health!.Servers!.Select(static it => it.Name)); // Set above.
        Assert.Equal([true, true, false], health.Servers!.Select(static it => it.Voter));
    }

    /// <summary>Bug: autopilot never removed a server whose name ends with its datacenter.</summary>
    [Theory]
    [InlineData("")]
    [InlineData(".dc1")]
    public async Task A_dead_server_is_removed_from_a_cluster_of_three(string suffix)
    {
        await using var cluster = new ServerCluster();
        await cluster.StartAsync(new ClusterServerOptions("a" + suffix, 8401) { Expect = 3 });
        await cluster.StartAsync(new ClusterServerOptions("b" + suffix, 8402) { Expect = 3 });
        await cluster.StartAsync(new ClusterServerOptions("c" + suffix, 8403) { Expect = 3 });
        await cluster.UntilAsync("one leads", () => cluster.Leader is not null);

        var dead = cluster.Servers.First(it => it != cluster.Leader);
        await cluster.KillAsync(dead);

        await cluster.UntilAsync(
            "it is removed",
            () => cluster.Leader?.Raft.Configuration is { Servers.Count: 2 } left && left.Find(dead.Options.Id) is null
        );
    }

    /// <summary>Bug: another host got the lock after ten seconds, although its holder relied on a TTL of two minutes.</summary>
    [Fact]
    public async Task Node_of_a_removed_server_stays_while_it_has_a_session_with_only_a_TTL()
    {
        await using var cluster = new ServerCluster();
        var leader = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        var dead = await cluster.StartAsync(new ClusterServerOptions("c", 8403));
        await cluster.UntilAsync(
            "all vote",
            async () => leader.Raft.Configuration.VoterCount == 3 && await ReadHealthAsync() is not null
        );
        var request = new SessionRequest
        {
            Op = SessionOp.Create,
            Session = new() { Node = "c", Ttl = "1h" },
        };
        var id = (await leader.Link.CallAsync(SessionMethods.Apply, request, default)).Value;

        await cluster.KillAsync(dead);

        await cluster.UntilAsync("the peer is removed", () => leader.Raft.Configuration.Find(dead.Options.Id) is null);
        Assert.Equal("critical", await ReadHealthAsync());
        Assert.DoesNotContain(
            cluster.Log.Lines,
            static it => it.Text.StartsWith("Attempting removal", StringComparison.Ordinal)
        );

        request = new()
        {
            Op = SessionOp.Destroy,
            Session = new() { ID = id },
        };
        Assert.Null((await leader.Link.CallAsync(SessionMethods.Apply, request, default)).Error);
        await cluster.UntilAsync("the node is removed", async () => await ReadHealthAsync() is null);

        async Task<string?> ReadHealthAsync() =>
            (await leader.Link.CallAsync(HealthMethods.NodeChecks, new() { Node = "c" }, default)).Value.HealthChecks
                is [var check]
                ? check.Status
                : null;
    }

    [Fact]
    public async Task An_operator_removes_a_server_and_hands_the_leadership_over()
    {
        await using var cluster = new ServerCluster();
        await cluster.StartAsync(new ClusterServerOptions("a", 8401) { Expect = 3 });
        await cluster.StartAsync(new ClusterServerOptions("b", 8402) { Expect = 3 });
        await cluster.StartAsync(new ClusterServerOptions("c", 8403) { Expect = 3 });
        await cluster.UntilAsync("one leads", () => cluster.Leader is not null);
        var target = cluster.Servers.First(it => it != cluster.Leader);

        var request = new RaftPeerRequest { ID = target.Options.Id.Value };
        var transferred = await cluster.Leader!.Link.CallAsync(OperatorMethods.TransferLeader, request, default);
        Assert.Null(transferred.Error);
        await cluster.UntilAsync("the target leads", () => target.Raft.IsReadyLeader);

        // A server that is still alive in gossip would be added again at once.
        var other = cluster.Servers.First(it => it != target);
        await cluster.UntilAsync("the leader knows all members", () => target.MemberCount == 3);
        await cluster.KillAsync(other);
        await cluster.UntilAsync("the leader sees the failure", () => target.MemberCount == 2);
        request = new RaftPeerRequest { Address = other.Options.Address };
        var removed = await target.Link.CallAsync(OperatorMethods.RaftRemovePeerByAddress, request, default);
        Assert.Null(removed.Error);
        Assert.Null(target.Raft.Configuration.Find(other.Options.Id));

        removed = await target.Link.CallAsync(OperatorMethods.RaftRemovePeerByAddress, request, default);
        Assert.Equal(
            $"address \"{other.Options.Address}\" was not found in the Raft configuration",
            removed.Error?.Text
        );
    }
}
