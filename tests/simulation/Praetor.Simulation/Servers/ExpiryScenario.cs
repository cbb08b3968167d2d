using Praetor.Model.Kv;
using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Clients set, renew and remove the TTLs of their keys, often while the leader is deleting them, and while servers
/// crash, stall and are partitioned. No key may disappear before its TTL has passed. A new leader must
/// grant its grace period, but faults, frequent elections and a restore must not delay an expiry beyond the limits.
/// </summary>
public sealed class ExpiryScenario
{
    private const int Clients = 48;
    private const int TtlSecondsMax = 2;

    private static readonly TimeSpan FaultsLast = TimeSpan.FromSeconds(20);

    // One interval between the leader's rounds, and time for the deletion.
    private static readonly TimeSpan DelayMax = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan OverdueMax = TimeSpan.FromMinutes(5);

    private readonly ServerWorld _world;
    private readonly Random _random;
    private readonly StateComparer _states;
    private int _checked;
    private int _elections;

    private ExpiryScenario(ServerWorld world, int seed)
    {
        _world = world;
        _random = new Random(seed);
        _states = new StateComparer(world);
    }

    private DateTimeOffset Now => _world.Time.GetUtcNow();

    /// <exception cref="SimulationException">A property is broken.</exception>
    public static SimulationReport Run(int seed)
    {
        var world = new ServerWorld(seed);
        var scenario = new ExpiryScenario(world, seed);
        world.Run(scenario.RunAsync);
        return new SimulationReport(
            world.Time.Steps,
            scenario._checked,
            scenario._elections,
            scenario._states.Compared
        );
    }

    private async Task RunAsync()
    {
        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        await _world.UntilAsync("a key is written", () => TryWriteAsync("long", seconds: 86_400));
        await RunFaultsAsync();
        await _world.Pools.PassAsync(TimeSpan.FromSeconds(TtlSecondsMax));
        await RequireExpiryAsync("the faults", Grace + DelayMax);

        const int Seconds = 10;
        await _world.UntilAsync("a key is written", () => TryWriteAsync("short", Seconds));
        var deadline = Now.AddSeconds(Seconds);
        var leader = await FindLeaderAsync();
        var index = await _states.CompareAsync(leader) ?? throw new NoProgressException("the leader saves no snapshot");
        var archive = await StateComparer.ArchiveAsync(leader, index);
        await ElectUntilAsync(deadline + DelayMax);
        IReadOnlyList<DirEntry>? kept = null;
        await _world.UntilAsync("the key is read", async () => (kept = await TryListAsync("short")) is not null);
        Require(kept is [_], "a new leader gave a client no time to renew its key");

        await _world.UntilAsync("the snapshot is restored", () => TryRestoreAsync(archive));
        await RequireExpiryAsync("a restore", DelayMax);

        await _world.UntilAsync("a key is written", () => TryWriteAsync("short", Seconds));
        await ElectUntilAsync(Now.AddSeconds(Seconds) + OverdueMax);
        await RequireExpiryAsync("frequent elections", DelayMax);
        await _states.ConvergeAsync();
    }

    /// <summary>Replaces each leader before its grace period has ended.</summary>
    private async Task ElectUntilAsync(DateTimeOffset end)
    {
        for (; Now < end; _elections++)
        {
            var leader = await FindLeaderAsync();
            await leader.CrashAsync(losesPower: true);
            await leader.StartAsync();
            await FindLeaderAsync();
            await _world.Pools.PassAsync(Grace * 2 / 3);
        }
    }

    private async Task RunFaultsAsync()
    {
        // Slow disks widen the time in which a client's write races with the leader's deletion.
        foreach (var slot in _world.Slots)
        {
            slot.Disk.SyncTakes = TimeSpan.FromMilliseconds(100);
        }

        var faults = new ServerFaults(_world, _random, _states);
        var end = Now + FaultsLast;
        var clients = Enumerable.Range(0, Clients).Select(number => RunClientAsync(number, end)).ToList();
        while (Now < end)
        {
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1500, 4000)));
            await faults.NextAsync();
        }

        await faults.EndAsync();
        await Task.WhenAll(clients);
        await _states.ConvergeAsync();
    }

    private async Task RunClientAsync(int number, DateTimeOffset end)
    {
        var generation = 0;
        while (Now < end)
        {
            var key = $"client/{number}/{generation}";
            var seconds = _random.Next(TtlSecondsMax + 1);
            var sent = Now;
            var isWritten = await TryWriteAsync(key, seconds);
            var acknowledged = Now;

            // Read shortly before the deadline. Write again shortly after it, when the leader is deleting the key.
            var renewal = Task.Delay(TimeSpan.FromMilliseconds(1000 * seconds + _random.Next(500)), _world.Time);
            await Task.Delay(TimeSpan.FromMilliseconds(Math.Max(1000 * seconds - _random.Next(500), 500)), _world.Time);
            if (!isWritten)
            {
                // The write may still be applied at any time, so the client can expect nothing more of this key.
                generation++;
            }
            else if (await TryListAsync(key) is { } entries)
            {
                Check(key, entries is [var entry] ? entry : null, seconds, (sent, acknowledged));
            }

            await renewal;
        }
    }

    private void Check(string key, DirEntry? entry, int seconds, (DateTimeOffset From, DateTimeOffset To) written)
    {
        _checked++;
        if (entry is null)
        {
            Require(seconds > 0 && Now >= written.From.AddSeconds(seconds), $"{key} expired early");
            return;
        }

        var start = entry.ExpiresAt?.ToDateTimeOffset().AddSeconds(-seconds);
        Require(
            seconds == 0 ? start is null : start >= written.From && start <= written.To,
            $"{key} does not have the TTL of its last write"
        );
    }

    /// <summary>All TTLs except that of the key "long" have passed when this is called.</summary>
    private async Task RequireExpiryAsync(string after, TimeSpan within)
    {
        IReadOnlyList<DirEntry>? entries = null;
        await _world.UntilAsync(
            "one server leads for long enough",
            async () =>
            {
                var term = (await FindLeaderAsync()).Running?.Server.Raft.Term;
                await _world.Pools.PassAsync(within);
                entries = await TryListAsync("");
                return entries is not null && _world.Leader?.Running?.Server.Raft.Term == term;
            }
        );
        var left = (entries ?? []).Where(static it => it.ExpiresAt is not null || it.Key == "short");
        var names = string.Join(", ", left.Select(static it => it.Key));
        Require(names == "long", $"after {after}, the keys with a TTL are [{names}] instead of [long]");
    }

    /// <summary>Always writes the same value, so only the TTL changes. With 0 seconds, the write has no TTL.</summary>
    private async Task<bool> TryWriteAsync(string key, int seconds)
    {
        var request = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new() { Key = key },
            Ttl = seconds > 0 ? $"{seconds}s" : "",
        };
        return await ChooseServer().TryAsync(KvMethods.Apply, request) is { Error: null };
    }

    private async Task<IReadOnlyList<DirEntry>?> TryListAsync(string prefix) =>
        await ChooseServer().TryAsync(KvMethods.List, new() { Key = prefix, RequireConsistent = true })
            is { Error: null } result
            ? result.Value.Entries ?? []
            : null;

    private async Task<bool> TryRestoreAsync(byte[] archive) =>
        _world.Leader?.Running is { } leader
        && await leader.Process.CallAsync(
            async () =>
                await leader.Server.Snapshots.RestoreAsync(new(), new MemoryStream(archive), CancellationToken.None)
                    is null,
            CancellationToken.None
        );

    private async Task<ServerSlot> FindLeaderAsync()
    {
        ServerSlot? leader = null;
        await _world.UntilAsync("a server leads", () => Task.FromResult((leader = _world.Leader) is not null));
        return leader!; // The wait has found it.
    }

    private ServerSlot ChooseServer() => _world.Slots[_random.Next(ServerWorld.Count)];

    private static void Require(bool holds, string violation)
    {
        if (!holds)
        {
            throw new SafetyException(violation);
        }
    }
}
