using Praetor.Consensus;
using Praetor.Model.Diagnosis;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// A cluster loses all servers, and is rebuilt from a backup at some of the old addresses. The other old servers then
/// start again, in a lower, equal or higher term. Neither cluster may lose a write or receive one of the other cluster,
/// and a client agent must stay with the recovered cluster while that cluster has a leader.
/// </summary>
public sealed class RecoveryScenario
{
    private const string IdFile = "raft/cluster-id";

    // Higher than the term after a few crashes, so that the recovered cluster can stay below it.
    private const ulong OldTermMin = 10;

    private readonly ServerWorld _world;
    private readonly Random _random;
    private readonly int _termOffset;
    private readonly int _reusedAddresses;
    private readonly bool _reusesNodeIds;
    private readonly bool _isOldWithoutId;
    private readonly ServerSlot[] _old;
    private readonly List<string> _acknowledged = ["backup"];
    private ServerSlot[] _new = [];

    private RecoveryScenario(ServerWorld world, int seed)
    {
        _world = world;
        _random = new Random(seed);
        _old = [.. world.Slots];
        _termOffset = seed % 3 - 1;
        _reusedAddresses = seed % 2 + 1;
        _reusesNodeIds = _random.Next(3) == 0;
        // As after a migration from Consul. Only the node IDs can then tell the clusters apart.
        _isOldWithoutId = !_reusesNodeIds && _random.Next(2) == 0;
    }

    /// <exception cref="SimulationException">A property is broken.</exception>
    public static SimulationReport Run(int seed)
    {
        // The client agent recognizes the recovered cluster as a copy by the keys of its CA.
        var world = new ServerWorld(seed) { Configure = static it => it with { CA = MeshClient.BuiltIn(256) } };
        var scenario = new RecoveryScenario(world, seed);
        world.Run(scenario.RunAsync);
        return new SimulationReport(world.Time.Steps, scenario._acknowledged.Count, Elections: 0, Reads: 0);
    }

    private async Task RunAsync()
    {
        using var client = new SimulatedAgent(_world, number: 20);
        await BootstrapAsync(_old);
        var backup = await BackUpAsync(client);
        var oldTerm = await RaiseTermAsync(_old, OldTermMin);
        await WriteAsync(client, "lost");
        await _world.UntilAsync("all old servers have the last write", () => AllHaveAsync(_old, ["backup", "lost"]));
        await CrashAsync(_old);
        await _world.Pools.UntilAsync("the client agent notices the loss", () => client.Member.Alive == 1);

        await RecoverAsync(backup);
        await RaiseTermAsync(_new, (ulong)((long)oldTerm + _termOffset));
        await JoinAsync(client, _new);
        await WriteNextAsync(client);

        await StartOldServersAsync();
        await CheckBesideOldServersAsync(client);
        await CheckRestartsAsync(client);
        await CrashAsync(_world.Slots);
        await client.Member.StopAsync();
    }

    /// <summary>Leaders crash around the time at which they create the ID.</summary>
    private async Task BootstrapAsync(ServerSlot[] cluster)
    {
        await StartAsync(cluster);
        for (var crashes = _random.Next(3); crashes > 0; crashes--)
        {
            var leader = await FindLeaderAsync(cluster, pollMilliseconds: 2);
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(30)));
            await leader.CrashAsync(losesPower: true);
            await leader.StartAsync();
        }

        await _world.UntilAsync(
            "all servers have saved an ID",
            () => Task.FromResult(cluster.All(static it => it.Disk.FileExists(IdFile)))
        );
        Require(
            cluster.DistinctBy(static it => it.Running?.Server.RaftClusterId).Count() == 1,
            "the servers agree on the ID"
        );
    }

    /// <summary>The snapshots also keep a restarted server from finding the ID in its log.</summary>
    private async Task<byte[]> BackUpAsync(SimulatedAgent client)
    {
        await _world.UntilAsync(
            "the old cluster has a CA",
            async () => await _old[0].TryAsync(CAMethods.Roots, new()) is { Error: null }
        );
        await JoinAsync(client, _old);
        await WriteAsync(client, "backup");
        var states = new StateComparer(_world);
        await states.ConvergeAsync();
        var index = await states.CompareAsync(_old[0]) ?? throw new NoProgressException("no snapshot is saved");
        return await StateComparer.ArchiveAsync(_old[0], index);
    }

    private async Task RecoverAsync(byte[] backup)
    {
        _new = [.. _old.Select(CreateSuccessor)];
        Array.ForEach(_new, _world.Add);
        await BootstrapAsync(_new);
        var leader = (await FindLeaderAsync(_new)).Running!; // A leader is running.
        var error = await leader.Process.CallAsync(
            async () =>
                await leader.Server.Snapshots.RestoreAsync(new(), new MemoryStream(backup), CancellationToken.None),
            CancellationToken.None
        );
        Require(error is null, $"the restore succeeds, but it returned {error}");
    }

    private ServerSlot CreateSuccessor(ServerSlot old)
    {
        var isReused = old.Number <= _reusedAddresses;
        return new ServerSlot(_world, isReused ? old.Number : old.Number + ServerWorld.Count)
        {
            Datacenter = old.Datacenter,
            Id = isReused && _reusesNodeIds ? old.Id : new ServerId($"11111111-0000-4000-8000-{old.Number:D12}"),
        };
    }

    private async Task StartOldServersAsync()
    {
        foreach (var slot in _old[_reusedAddresses..])
        {
            if (_isOldWithoutId)
            {
                slot.Disk.Delete(IdFile);
            }

            await slot.StartAsync();
        }
    }

    /// <summary>The recovered cluster loses its leader once, because a cluster without a leader accepts more messages.</summary>
    private async Task CheckBesideOldServersAsync(SimulatedAgent client)
    {
        var crashAt = _random.Next(10);
        for (var round = 0; round < 10; round++)
        {
            if (round == crashAt)
            {
                var leader = await FindLeaderAsync(_new);
                await leader.CrashAsync(losesPower: true);
                await leader.StartAsync();
            }

            await WriteNextAsync(client);
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(3000)));
            RequireSeparatePeers();
        }

        await _world.UntilAsync(
            "the new servers have exactly the acknowledged writes",
            () => AllHaveAsync(_new, _acknowledged)
        );
        await _world.UntilAsync("a finding names both clusters", IsReportedAsync);
    }

    private void RequireSeparatePeers()
    {
        foreach (var slot in _world.Slots)
        {
            var cluster = _old.Contains(slot) ? _old : _new;
            var peers = slot.Running?.Server.Raft.Configuration.Servers ?? [];
            Require(
                peers.All(peer => cluster.Any(it => it.Id == peer.Id)),
                $"{slot.Name} has only peers of its own cluster"
            );
        }
    }

    private async Task<bool> IsReportedAsync() =>
        await _new[0].TryAsync(FindingMethods.List, new()) is { Error: null } result
        && result.Value.Findings?.FirstOrDefault(static it => it.Kind == FindingKinds.TwoClusters) is { } finding
        && _new.Append(_old[^1]).All(it => finding.Problem.Contains(it.Name, StringComparison.Ordinal));

    /// <summary>The client agent may use the old cluster while the recovered one is down, so it sends no write then.</summary>
    private async Task CheckRestartsAsync(SimulatedAgent client)
    {
        await CrashAsync(_new);
        await _world.Pools.PassAsync(TimeSpan.FromSeconds(20));
        await StartAsync(_new);
        await _world.UntilAsync("the new servers have kept their writes", () => AllHaveAsync(_new, _acknowledged));

        await CrashAsync(_old[_reusedAddresses..]);
        await JoinAsync(client, _new);
        await WriteNextAsync(client);
        await _world.UntilAsync(
            "the client agent has written to the new servers",
            () => AllHaveAsync(_new, _acknowledged)
        );

        // With the servers whose addresses were reused, the old cluster has a quorum again.
        await CrashAsync(_new);
        await StartAsync(_old[1..]);
        await _world.UntilAsync(
            "the old servers have exactly their own writes",
            () => AllHaveAsync(_old[1..], ["backup", "lost"])
        );
    }

    private async Task<ulong> RaiseTermAsync(ServerSlot[] cluster, ulong termMin)
    {
        while (true)
        {
            var leader = (await FindLeaderAsync(cluster)).Running!; // A leader is running.
            if (leader.Server.Raft.Term.Value >= termMin)
            {
                return leader.Server.Raft.Term.Value;
            }

            await leader.Server.HandOverLeadershipAsync(CancellationToken.None);
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(50));
        }
    }

    private async Task<ServerSlot> FindLeaderAsync(ServerSlot[] cluster, int pollMilliseconds = 50)
    {
        for (var until = _world.Time.Now + TimeSpan.FromMinutes(5); _world.Time.Now < until; )
        {
            if (Array.Find(cluster, static it => it.Running?.Server.Raft.IsReadyLeader == true) is { } leader)
            {
                return leader;
            }

            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(pollMilliseconds));
        }

        throw new NoProgressException("no leader is elected");
    }

    private Task WriteNextAsync(SimulatedAgent client)
    {
        _acknowledged.Add($"new-{_acknowledged.Count:D2}");
        return WriteAsync(client, _acknowledged[^1]);
    }

    private Task WriteAsync(SimulatedAgent client, string key) =>
        _world.UntilAsync($"the client agent writes {key}", () => TryWriteAsync(client, key));

    private static async Task<bool> TryWriteAsync(SimulatedAgent client, string key)
    {
        var request = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new() { Key = key },
        };
        return (await client.Link.CallAsync(KvMethods.Apply, request, CancellationToken.None)).Error is null;
    }

    private static async Task<bool> AllHaveAsync(ServerSlot[] cluster, List<string> keys)
    {
        foreach (var slot in cluster)
        {
            if (
                await slot.TryAsync(KvMethods.List, new() { AllowStale = true }) is not { Error: null } result
                || !keys.SequenceEqual((result.Value.Entries ?? []).Select(static it => $"{it.Key}"))
            )
            {
                return false;
            }
        }

        return true;
    }

    private static async Task JoinAsync(SimulatedAgent client, ServerSlot[] cluster) =>
        await client.Member.Pool.JoinAsync(
            [$"{cluster[0].GossipAddress}"],
            ignoresOldEvents: true,
            CancellationToken.None
        );

    private static Task StartAsync(IEnumerable<ServerSlot> slots) =>
        Task.WhenAll(slots.Select(static it => it.StartAsync()));

    private static Task CrashAsync(IEnumerable<ServerSlot> slots) =>
        Task.WhenAll(slots.Select(static it => it.CrashAsync(losesPower: true)));

    private static void Require(bool holds, string property)
    {
        if (!holds)
        {
            throw new SafetyException($"Violated: {property}");
        }
    }
}
