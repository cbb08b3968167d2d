using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.Server.Verification;
using Xunit;

namespace Praetor.Server.Tests.Verification;

/// <summary>
/// Goal: an operator sees whether the servers hold the same state. Method: whole servers, connected in memory.
/// </summary>
public sealed class StateHashTests
{
    [Fact]
    public void Hashes_of_Praetor_1_0_are_not_compared()
    {
        Assert.Contains("another version", StateHashHandlers.RequireSameMethod(new())?.Text, StringComparison.Ordinal);
        Assert.Null(StateHashHandlers.RequireSameMethod(new() { Method = TableHashes.CurrentMethod }));
    }

    [Fact]
    public async Task Servers_of_a_cluster_have_the_same_hash_at_the_same_index()
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        await cluster.StartAsync(new ClusterServerOptions("c", 8403));
        await cluster.UntilAsync("three servers", () => first.Raft.Configuration.Servers.Count == 3);

        var before = await CompareAsync(cluster, first);
        var write = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new DirEntry { Key = "a", Value = [1] },
        };
        Assert.True((await first.Link.CallAsync(KvMethods.Apply, write, default)).TryGet(out _, out _));
        var after = await CompareAsync(cluster, first);

        Assert.True(after.Index > before.Index);
        Assert.NotEqual(before.Servers![0].Hash, after.Servers![0].Hash);
        Assert.NotEqual(before.Servers[1].Tables?["KVS"], after.Servers[1].Tables?["KVS"]);
    }

    /// <summary>
    /// Compares the servers until all respond: one that has just joined may get a snapshot behind the checkpoint.
    /// </summary>
    private static async Task<StateComparison> CompareAsync(ServerCluster cluster, ClusterServer requested)
    {
        StateComparison? comparison = null;
        await cluster.UntilAsync(
            "all servers tell their hash",
            async () =>
            {
                var result = await requested.Link.CallAsync(
                    VerificationMethods.CompareStates,
                    new DCSpecificRequest(),
                    default
                );
                return result.TryGet(out comparison, out _)
                    && comparison.Servers!.All(static it => it.Error.Length == 0);
            }
        );
        Assert.Single(comparison!.Servers!.Select(static it => it.Hash).Distinct()); // Set above.
        return comparison;
    }
}
