using Praetor.Model.Operations;
using Praetor.Model.Rpc;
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
        await using var group = new ServerGroup();
        var first = await group.StartAsync(new GroupServerOptions("a", 8401) { IsBootstrap = true });
        await group.StartAsync(new GroupServerOptions("b", 8402));
        await group.StartAsync(new GroupServerOptions("c", 8403) { IsReadReplica = true });

        await group.UntilAsync(
            "two voters and a non-voter",
            () => first.Raft.Configuration is { VoterCount: 2, Servers.Count: 3 }
        );
        ServerHealthReply? health = null;
        await group.UntilAsync(
            "all are healthy, and two vote",
            async () =>
            {
                // Any server responds, since it asks the leader.
                var requested = group.Servers[1].Link;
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
        await using var group = new ServerGroup();
        await group.StartAsync(new GroupServerOptions("a" + suffix, 8401) { Expect = 3 });
        await group.StartAsync(new GroupServerOptions("b" + suffix, 8402) { Expect = 3 });
        await group.StartAsync(new GroupServerOptions("c" + suffix, 8403) { Expect = 3 });
        await group.UntilAsync("one leads", () => group.Leader is not null);

        var dead = group.Servers.First(it => it != group.Leader);
        await group.KillAsync(dead);

        await group.UntilAsync(
            "it is removed",
            () => group.Leader?.Raft.Configuration is { Servers.Count: 2 } left && left.Find(dead.Options.Id) is null
        );
    }

    [Fact]
    public async Task An_operator_removes_a_server_and_hands_the_leadership_over()
    {
        await using var group = new ServerGroup();
        await group.StartAsync(new GroupServerOptions("a", 8401) { Expect = 3 });
        await group.StartAsync(new GroupServerOptions("b", 8402) { Expect = 3 });
        await group.StartAsync(new GroupServerOptions("c", 8403) { Expect = 3 });
        await group.UntilAsync("one leads", () => group.Leader is not null);
        var target = group.Servers.First(it => it != group.Leader);

        var request = new RaftPeerRequest { ID = target.Options.Id.Value };
        var transferred = await group.Leader!.Link.CallAsync(OperatorMethods.TransferLeader, request, default);
        Assert.Null(transferred.Error);
        await group.UntilAsync("the target leads", () => target.Raft.IsReadyLeader);

        // A server that is still alive in gossip would be added again at once.
        var other = group.Servers.First(it => it != target);
        await group.UntilAsync("the leader knows all members", () => target.MemberCount == 3);
        await group.KillAsync(other);
        await group.UntilAsync("the leader sees the failure", () => target.MemberCount == 2);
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
