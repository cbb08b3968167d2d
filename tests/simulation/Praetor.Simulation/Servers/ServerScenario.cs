using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Histories;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Whole servers by seed: clients write, lock and hold sessions while servers crash, lose what was not synced, hang,
/// stall, and are parted. Always: no acknowledged write is lost, no lock is held twice, no session ends early, and all
/// servers have the same state at the same index. Once the faults stop: the cluster goes on, and a new leader runs its
/// tasks.
/// </summary>
public sealed class ServerScenario
{
    private const int Clients = 3;
    private const int Holders = 2;
    private const int ResponsesAfterFaults = 50;

    private static readonly TimeSpan FaultsLast = TimeSpan.FromSeconds(15);

    private readonly ServerWorld _world;
    private readonly Random _random;
    private readonly ClientLoad _load;
    private readonly StateComparer _states;
    private readonly ServerFaults _faults;
    private ulong _terms;

    private ServerScenario(ServerWorld world, int seed)
    {
        (_world, _random) = (world, new Random(seed));
        _load = new ClientLoad([.. world.Slots.Select(Client)], Clients, seed);
        _states = new StateComparer(world);
        _faults = new ServerFaults(world, _random, _states);
    }

    /// <exception cref="SimulationException">A property is broken.</exception>
    public static SimulationReport Run(int seed)
    {
        var world = new ServerWorld(seed);
        var scenario = new ServerScenario(world, seed);
        world.Run(scenario.RunAsync);
        return new SimulationReport(
            world.Time.Steps,
            scenario._load.History.Responses,
            (int)scenario._terms,
            scenario._states.Compared
        );
    }

    private async Task RunAsync()
    {
        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        await _world.UntilAsync("the clients have a node", RegisterClientsNodeAsync);
        using var stopping = new CancellationTokenSource();
        var clients = Enumerable
            .Range(0, Holders)
            .Select(number => new SessionHolder(_world, _load.History, number, new Random(_random.Next())))
            .Select(holder => holder.RunAsync(stopping.Token))
            .Append(_load.RunAsync(stopping.Token))
            .ToList();
        while (_world.Time.Now < FaultsLast)
        {
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(200, 3000)));
            await _faults.NextAsync();
        }

        await RecoverAsync();
        stopping.Cancel();
        await Task.WhenAll(clients);
        await ChangeLeaderAsync();
        await _load.ReadAllAsync();
        await _states.ConvergeAsync();
        await new StalledLeader(_world, _random).RunAsync();
        var lines = _world.Running.SelectMany(static server => server.Log.Lines);
        if (
            lines.FirstOrDefault(static it => it.Text.Contains("checksum FAILED", StringComparison.Ordinal)) is
            { } differing
        )
        {
            throw new SafetyException(differing.Text);
        }

        if (LinearizabilityChecker.Check(_load.History.Operations) is [var violation, ..])
        {
            throw new SafetyException($"{violation}");
        }
    }

    /// <summary>The faults stop, and clients get responses again.</summary>
    private async Task RecoverAsync()
    {
        await _faults.EndAsync();
        var before = _load.History.Responses;
        await _world.UntilAsync(
            "clients get responses after the faults",
            () => Task.FromResult(_load.History.Responses >= before + ResponsesAfterFaults)
        );
    }

    /// <summary>
    /// The leader crashes once more: the next one keeps lock delays, expires sessions that it did not create, and
    /// reports all members as healthy.
    /// </summary>
    private async Task ChangeLeaderAsync()
    {
        var delayed = new DelayedLock(_world, _random);
        await delayed.InvalidateHolderAsync();
        string? session = null;
        await _world.UntilAsync(
            "a session is created",
            async () => (session = await Client(_world.Slots[0]).CreateSessionAsync("2s")) is not null
        );
        await _world.UntilAsync(
            "a server leads, and all are voters again",
            () => Task.FromResult(_world.Leader?.Running?.Server.Raft.Configuration.VoterCount == ServerWorld.Count)
        );
        var last = _world.Leader!; // Not null: waited for.
        _terms = last.Running!.Server.Raft.Term.Value;
        await last.CrashAsync(losesPower: true);
        await _world.UntilAsync("another server leads", () => Task.FromResult(_world.Leader is not null));
        await last.StartAsync();
        await delayed.TakeAsync();
        await _world.UntilAsync(
            "sessions with a time to live have expired",
            async () =>
                await ReadAsync(SessionMethods.List, new SessionSpecificRequest()) is { } sessions
                && (sessions.Sessions ?? []).All(static session => session.Ttl.Length == 0)
        );
        await _world.UntilAsync(
            "all servers are registered as healthy",
            async () =>
                await ReadAsync(HealthMethods.ChecksInState, new ChecksInStateRequest { State = HealthStatus.Passing })
                    is { HealthChecks.Count: ServerWorld.Count }
        );
    }

    private async Task<bool> RegisterClientsNodeAsync() =>
        await ReadAsync(
            CatalogMethods.Register,
            new RegisterRequest { Node = SimulatedKvServer.ClientsNode, Address = "10.0.1.1" }
        )
            is not null;

    /// <summary>Calls a method of any server that runs; null if it failed.</summary>
    private async Task<TReply?> ReadAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request)
        where TReply : class =>
        (await _world.Running.First().CallAsync(method, request, CancellationToken.None)).TryGet(out var reply, out _)
            ? reply
            : null;

    private SimulatedKvServer Client(ServerSlot slot) => new(_world, slot, _random);
}
