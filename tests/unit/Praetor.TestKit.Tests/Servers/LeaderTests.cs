using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Simulation.Servers;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>What the leader of three simulated servers does only in a partition, or only after many minutes.</summary>
public sealed class LeaderTests
{
    private readonly ServerWorld _world = new(seed: 1);

    /// <summary>
    /// The leader is parted from its followers and has not noticed yet. It cannot know whether they have elected
    /// another leader, so it must not respond from its own state. The runs by seed do not show this: there, the lease
    /// ends before another leader has written.
    /// </summary>
    [Fact]
    public void Leader_that_reaches_no_majority_responds_to_no_consistent_read() =>
        _world.Pools.Run(async _ =>
        {
            var leader = await StartAsync();
            await ApplyAsync(leader, KvOp.Set, "key");
            Assert.Null((await GetAsync(leader, isConsistent: true)).Error);

            _world.Pools.Network.GetSide = address => address.Equals(leader.Address.Address) ? 1 : 0;

            Assert.Null((await GetAsync(leader, isConsistent: false)).Error);
            Assert.Equal(WellKnownErrors.NoLeader, (await GetAsync(leader, isConsistent: true)).Error?.Text);
            await StopAsync();
        });

    /// <summary>
    /// The index of a list is that of the last deletion while its tombstone exists, and that of the newest key
    /// afterwards.
    /// </summary>
    [Fact]
    public void Leader_removes_a_tombstone_from_all_servers_after_fifteen_minutes() =>
        _world.Pools.Run(async _ =>
        {
            var leader = await StartAsync();
            await ApplyAsync(leader, KvOp.Set, "folder/deleted");
            await ApplyAsync(leader, KvOp.Set, "folder/kept");
            var written = await DirectoryIndexAsync(leader);
            await ApplyAsync(leader, KvOp.Delete, "folder/deleted");

            await _world.Pools.PassAsync(TimeSpan.FromMinutes(14));
            Assert.True(await DirectoryIndexAsync(leader) > written, "The tombstone was removed early.");

            await _world.Pools.PassAsync(TimeSpan.FromMinutes(2));
            foreach (var server in _world.Running)
            {
                Assert.Equal(written, await DirectoryIndexAsync(server));
            }

            await StopAsync();
        });

    /// <summary>Starts the servers and returns their leader.</summary>
    private async Task<SimulatedServer> StartAsync()
    {
        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        await _world.UntilAsync("a server leads", () => Task.FromResult(_world.Leader is not null));
        return _world.Running.Single(static server => server.Server.Raft.IsReadyLeader);
    }

    private Task StopAsync() => Task.WhenAll(_world.Slots.Select(static slot => slot.CrashAsync(losesPower: false)));

    private static async Task ApplyAsync(SimulatedServer server, string op, string key)
    {
        var request = new KvsRequest
        {
            Op = op,
            Entry = new DirEntry { Key = key },
        };
        Assert.Null((await server.Server.Link.CallAsync(KvMethods.Apply, request, CancellationToken.None)).Error);
    }

    private static ValueTask<RpcResult<IndexedDirEntries>> GetAsync(SimulatedServer server, bool isConsistent) =>
        server.Server.Link.CallAsync(
            KvMethods.Get,
            new KeyRequest { Key = "key", RequireConsistent = isConsistent },
            CancellationToken.None
        );

    private static async Task<ulong> DirectoryIndexAsync(SimulatedServer server)
    {
        var request = new KeyRequest { Key = "folder/", AllowStale = true };
        return (await server.Server.Link.CallAsync(KvMethods.List, request, CancellationToken.None)).Value.Index;
    }
}
