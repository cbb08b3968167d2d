using System.Net;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// One server has a lasting fault, or the cluster is overloaded, while its process keeps running. The seed
/// chooses the fault. A client agent must soon work again, and the leader must not change more often than is needed.
/// </summary>
public sealed class PartialFaultScenario
{
    private const int AgentNumber = 9;
    private const int PacketBytes = 1400;

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RequestMax = TimeSpan.FromSeconds(5);

    private readonly ServerWorld _world;
    private readonly Random _random;
    private int _writes;

    private PartialFaultScenario(ServerWorld world, int seed) => (_world, _random) = (world, new Random(seed));

    private enum Fault
    {
        LeaderPortIn,
        LeaderMtu,
        FollowerPortOut,
        FollowerMtu,
        BusyLeader,
        BusyCluster,
        EveryLeaderUnreachable,
        ConsulVoter,
        LeaderFirewall,
        OnlyUselessServerLeft,
    }

    private ulong Term => _world.Running.Max(static it => it.Server.Raft.Term.Value);

    /// <exception cref="SimulationException">The agent stays at the faulty server, or elections repeat.</exception>
    public static SimulationReport Run(int seed)
    {
        var world = new ServerWorld(seed);
        var scenario = new PartialFaultScenario(world, seed);
        var elections = 0;
        world.Run(async () => elections = await scenario.RunAsync((Fault)(seed % Enum.GetValues<Fault>().Length)));
        return new SimulationReport(world.Time.Steps, scenario._writes, elections, 0);
    }

    private async Task<int> RunAsync(Fault fault)
    {
        if (fault == Fault.ConsulVoter)
        {
            _world.Slots[0].Build = "1.16.4:";
        }

        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        await _world.UntilAsync("a server leads", () => Task.FromResult(_world.Leader is not null));
        await PassAsync(TimeSpan.FromSeconds(5 + _random.Next(10)));
        var leader = _world.Leader!; // Not null: nothing has failed yet.
        var follower = _world.Slots.First(it => it != leader);
        var before = Term;
        await (
            fault switch
            {
                Fault.LeaderPortIn => ServeAroundAsync(leader, (_, to, _) => to.Equals(leader.Address)),
                Fault.LeaderMtu => ServeAroundAsync(leader, DropLargePackets(leader)),
                Fault.FollowerPortOut => ServeAroundAsync(follower, (from, _, _) => from.Equals(follower.Address)),
                Fault.FollowerMtu => ServeAroundAsync(follower, DropLargePackets(follower)),
                Fault.LeaderFirewall => BlockAllPortsAsync(leader),
                Fault.OnlyUselessServerLeft => LeaveOnlyUselessServerAsync(follower),
                Fault.BusyLeader => OverloadAsync(IsLeader),
                Fault.BusyCluster => OverloadAsync(static _ => true),
                Fault.EveryLeaderUnreachable => BlockEveryLeaderAsync(),
                _ => KeepLeaderBesideConsulVoterAsync(leader),
            }
        );

        // Servers that run stay in memory after the run, with their disks.
        var elections = (int)(Term - before);
        foreach (var slot in _world.Slots)
        {
            await slot.CrashAsync(losesPower: false);
        }

        return elections;
    }

    private static Func<IPEndPoint, IPEndPoint, int, bool> DropLargePackets(ServerSlot server) =>
        (from, to, bytes) => bytes > PacketBytes && (from.Equals(server.Address) || to.Equals(server.Address));

    /// <summary>The agent and its watch start at the faulty server, which is the worst case.</summary>
    private async Task ServeAroundAsync(ServerSlot faulty, Func<IPEndPoint, IPEndPoint, int, bool> drops)
    {
        var wasLeader = faulty == _world.Leader;
        using var agent = new SimulatedAgent(_world, AgentNumber);
        await agent.Member.Pool.JoinAsync([$"{faulty.GossipAddress}"], ignoresOldEvents: true, default);
        await _world.UntilAsync("the agent knows the servers", () => Task.FromResult(_world.Slots.All(agent.MayUse)));

        // A server that rejects a call sends the agent on to the next server.
        var rejection = new RpcError(RpcErrorCode.ServerRateLimited, WellKnownErrors.RateLimited);
        _world.Intercept = method =>
            method == KvMethods.Get && agent.CurrentServer != $"{faulty.Address}" ? rejection : null;
        await agent.Link.CallAsync(KvMethods.Get, new KeyRequest { Key = "any" }, default);
        _world.Intercept = static _ => null;
        Require(agent.CurrentServer == $"{faulty.Address}", "the agent starts at the faulty server");

        var read = new KeyRequest
        {
            Key = "watched",
            AllowStale = true,
            MinQueryIndex = faulty.Running!.Server.Raft.Applied.Value,
        }; // Not null: no server crashes.
        var watch = agent.Link.CallAsync(KvMethods.Get, read, default).AsTask();
        var endless = read with { MinQueryIndex = uint.MaxValue };
        var direct = faulty.Running.CallAsync(KvMethods.Get, endless, default);
        var lists = _world.Slots.Select(FollowServerList).ToList();
        await PassAsync(TimeSpan.FromMilliseconds(100 + _random.Next(10_000)));

        var before = Term;
        _world.Drops = drops;
        for (var began = _world.Time.Now; _world.Time.Now - began < Grace; await PassAsync(TimeSpan.FromSeconds(1)))
        {
            await TryWriteAsync(
                _world.Slots[_random.Next(ServerWorld.Count)].Running!.Server.Link,
                "other",
                TimeSpan.FromMilliseconds(100)
            ); // Not null: as above.
        }

        Require(await TryWriteAsync(agent.Link, "watched", RequestMax), "the agent's write succeeds");
        await PassAsync(RequestMax);
        Require(watch.IsCompleted && await watch is { Error: null }, "the agent's watch returns");
        Require(!agent.MayUse(faulty), "the agent avoids the faulty server");
        Require(wasLeader ? _world.Leader != faulty : Term == before, "only a faulty leader is replaced");
        Require(direct.IsCompleted, "the faulty server wakes its blocking queries");

        var settled = Term;
        var again = faulty.Running.CallAsync(KvMethods.Get, endless, default);
        await PassAsync(Grace);
        Require(!again.IsCompleted, "the faulty server wakes its blocking queries only once");
        Require(
            lists.TrueForAll(it => it.Count == 2 && !it.Contains($"{faulty.Address.Address}")),
            "each server lists only the working servers for dataplanes"
        );

        _world.Drops = static (_, _, _) => false;
        await _world.UntilAsync("the agent may use the server again", () => Task.FromResult(agent.MayUse(faulty)));
        Require(Term == settled, "no further election happens");
        await agent.Member.StopAsync();
    }

    /// <summary>Calls to the busy servers take up to six seconds, and their disks are slow, while clients write.</summary>
    private async Task OverloadAsync(Func<IPEndPoint, bool> isBusy)
    {
        var before = Term;
        var delayMin = _random.Next(4000);
        _world.CallDelay = to => TimeSpan.FromMilliseconds(isBusy(to) ? _random.Next(delayMin, 6000) : 0);
        foreach (var slot in _world.Slots)
        {
            slot.Disk.SyncTakes = TimeSpan.FromMilliseconds(_random.Next(500));
        }

        for (var began = _world.Time.Now; _world.Time.Now - began < 4 * Grace; await PassAsync(TimeSpan.FromSeconds(1)))
        {
            await TryWriteAsync(
                _world.Slots[_random.Next(ServerWorld.Count)].Running!.Server.Link,
                "other",
                RequestMax
            ); // Not null: no server crashes.
        }

        Require(Term == before, "overload causes no election");
    }

    /// <summary>Bug: the followers did not probe a leader that had failed in gossip, so it stayed in office.</summary>
    private async Task BlockAllPortsAsync(ServerSlot leader)
    {
        await leader.Running!.StopLanGossipAsync(); // Not null: it leads.
        await PassAsync(Grace);
        Require(_world.Leader == leader, "a leader that fails only in gossip stays");

        _world.Drops = (_, to, _) => to.Equals(leader.Address);
        await PassAsync(Grace);
        Require(_world.Leader is { } next && next != leader, "a leader behind a firewall is replaced");
    }

    /// <summary>Bug: the server omitted itself from the list for dataplanes, which left them without any server.</summary>
    private async Task LeaveOnlyUselessServerAsync(ServerSlot faulty)
    {
        var list = FollowServerList(faulty);
        _world.Drops = (from, _, _) => from.Equals(faulty.Address);
        await PassAsync(Grace);
        foreach (var slot in _world.Slots.Where(it => it != faulty))
        {
            await slot.Running!.StopLanGossipAsync(); // Not null: no server crashes.
        }

        await PassAsync(2 * Grace);
        Require(list.Count == 1, "dataplanes keep the last server");
    }

    /// <summary>Follows the server list as a dataplane does. The result always has the addresses of the latest list.</summary>
    private static List<string> FollowServerList(ServerSlot slot)
    {
        List<string> latest = [];
        _ = FollowAsync(slot.Running!.Server.Dataplanes); // Not null: no server crashes.
        return latest;

        async Task FollowAsync(IDataplaneCalls calls)
        {
            await foreach (var list in calls.WatchServersAsync("", default))
            {
                latest.Clear();
                latest.AddRange(list.Error is null ? list.Value.Select(static it => it.Address) : []);
            }
        }
    }

    /// <summary>No election can repair this fault, because it moves to each new leader.</summary>
    private async Task BlockEveryLeaderAsync()
    {
        var first = _world.Leader;
        _world.CallDelay = to => IsLeader(to) ? TimeSpan.FromMinutes(1) : TimeSpan.Zero;
        await PassAsync(Grace);
        Require(_world.Leader is { } second && second != first, "the first leader steps down");

        var settled = Term;
        await PassAsync(TimeSpan.FromMinutes(5) - Grace);
        Require(Term == settled, "no second leader steps down within five minutes");
    }

    private async Task KeepLeaderBesideConsulVoterAsync(ServerSlot leader)
    {
        var before = Term;
        _world.CallDelay = to => to.Equals(leader.Address) ? TimeSpan.FromMinutes(1) : TimeSpan.Zero;
        await PassAsync(2 * Grace);
        Require(Term == before, "no leader steps down beside an old voter");
    }

    private bool IsLeader(IPEndPoint server) => server.Equals(_world.Leader?.Address);

    private async Task<bool> TryWriteAsync(IServerLink link, string key, TimeSpan timeout)
    {
        var write = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new() { Key = key, Value = [.. BitConverter.GetBytes(++_writes), .. new byte[2 * PacketBytes]] },
        };
        return await CallDeadline.RunAsync(
            it => link.CallAsync(KvMethods.Apply, write, it),
            timeout,
            _world.Time,
            default
        )
            is { Error: null };
    }

    private Task PassAsync(TimeSpan time) => _world.Pools.PassAsync(time);

    private static void Require(bool holds, string expectation)
    {
        if (!holds)
        {
            throw new SafetyException($"It is not true that {expectation}");
        }
    }
}
