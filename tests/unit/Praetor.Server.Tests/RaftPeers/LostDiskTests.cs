using System.Net;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.RaftPeers;

/// <summary>
/// Goal: a server that has bootstrapped alone rejects writes once its real leader contacts it, and only then.
/// Method: whole servers, connected in memory. One of three servers is replaced by a cluster of its own at its address.
/// </summary>
public sealed class LostDiskTests
{
    /// <summary>Bug: the empty server acknowledged writes that the real cluster never got.</summary>
    [Theory]
    [InlineData("127.0.0.1", true)]
    [InlineData("127.0.0.2", false)]
    public async Task Server_rejects_writes_only_if_the_leader_is_at_a_join_address(string join, bool rejects)
    {
        var checks = 0;
        var lone = new ClusterServerOptions("c", 8403)
        {
            Id = new("00000000-0000-4000-8000-000000000099"),
            IsBootstrap = true,
            Seed = 99,
            ListJoinAddresses = () =>
            {
                Interlocked.Increment(ref checks);
                return [IPAddress.Parse(join)];
            },
        };
        await BootstrapAloneAsync(lone);
        await using var cluster = new ServerCluster();
        foreach (var (index, name) in "abc".Index())
        {
            await cluster.StartAsync(new ClusterServerOptions($"{name}", 8401 + index) { Expect = 3 });
        }

        await cluster.UntilAsync(
            "the three servers have a cluster ID",
            () => CountLines(cluster, "belongs to the Raft") == 3
        );
        await cluster.KillAsync(cluster.Servers[2]);

        // Without gossip about the new server, the leader keeps the old peer.
        var server = await cluster.StartAsync(lone, isAnnounced: false);
        await cluster.UntilAsync(
            "the leader has contacted the server, and the server has decided",
            () =>
                server.Raft.IsReadyLeader
                && Volatile.Read(ref checks) > 0
                && (!rejects || CountLines(cluster, "rejects writes") == 1)
        );
        Assert.Equal(rejects, await WriteAsync(server) is not null);
        await cluster.KillAsync(server);

        await using var isolated = new ServerCluster();
        server = await isolated.StartAsync(lone);
        await isolated.UntilAsync("the server leads after its restart", () => server.Raft.IsReadyLeader);
        Assert.Equal(
            rejects,
            (await WriteAsync(server))?.Text.Contains("empty disk", StringComparison.Ordinal) == true
        );
    }

    private static async Task BootstrapAloneAsync(ClusterServerOptions options)
    {
        await using var alone = new ServerCluster();
        var server = await alone.StartAsync(options);
        await alone.UntilAsync("the server has a cluster ID", () => CountLines(alone, "belongs to the Raft") == 1);
        Assert.Null(await WriteAsync(server));
    }

    private static int CountLines(ServerCluster cluster, string text) =>
        cluster.Log.Lines.Count(it => it.Text.Contains(text, StringComparison.Ordinal));

    private static async Task<RpcError?> WriteAsync(ClusterServer server) =>
        (
            await server.Link.CallAsync(
                KvMethods.Apply,
                new()
                {
                    Op = KvOp.Set,
                    Entry = new() { Key = "a" },
                },
                default
            )
        ).Error;
}
