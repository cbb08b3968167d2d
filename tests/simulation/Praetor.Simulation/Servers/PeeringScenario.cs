using Microsoft.Extensions.Logging;
using Praetor.Model.Peerings;
using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Two peered clusters by seed. Both change their catalogs and exports, rotate their roots and restore snapshots, under
/// <see cref="ServerFaults"/> and while the link between them is cut, at times for minutes. Always: a cluster has
/// nothing that its peer has never exported. Each time the faults stop: imports become equal to exports, and then
/// nothing is written. In the end one side deletes the peering, and both lose their imports.
/// </summary>
public sealed class PeeringScenario
{
    private const int Phases = 3;

    private static readonly TimeSpan FaultsLast = TimeSpan.FromSeconds(15);

    // Two heartbeats.
    private static readonly TimeSpan RestLasts = TimeSpan.FromSeconds(31);

    private readonly ServerWorld _world;
    private readonly Random _random;
    private readonly StateComparer _states;
    private readonly PeeredCluster _acceptor;
    private readonly PeeredCluster _dialer;
    private bool _hasFaults;
    private int _restores;
    private int _compared;
    private string _difference = "";

    private PeeringScenario(int seed)
    {
        _world = new ServerWorld(seed, datacenters: 2)
        {
            IsFederated = false,
            Configure = static settings =>
                settings with
                {
                    CA = MeshClient.BuiltIn(256),
                    HasGrpcTls = true,
                    LogVerificationInterval = null,
                },
        };
        (_random, _states) = (new Random(seed), new StateComparer(_world));
        (_acceptor, _dialer) = (new(_world, "dc1", peer: "dc2"), new(_world, "dc2", peer: "dc1"));
    }

    private PeeredCluster AnyCluster => _random.Next(2) == 0 ? _acceptor : _dialer;

    /// <exception cref="SimulationException">A property is broken.</exception>
    public static SimulationReport Run(int seed)
    {
        var scenario = new PeeringScenario(seed);
        scenario._world.Run(scenario.RunAsync);
        var terms = scenario._world.Running.Max(static it => (int)it.Server.Raft.Term.Value);
        return new SimulationReport(scenario._world.Time.Steps, scenario._restores, terms, scenario._compared);
    }

    private async Task RunAsync()
    {
        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        await _world.UntilAsync("the peering is established", TryEstablishAsync);
        for (var phase = 0; phase < Phases; phase++)
        {
            await AgreeAsync();
            await _acceptor.SaveAsync(_states);
            await _dialer.SaveAsync(_states);
            _hasFaults = true;
            Task[] clients = [ChangeAsync(_acceptor), ChangeAsync(_dialer)];
            await CauseFaultsAsync();
            await Task.WhenAll(clients);
        }

        await AgreeAsync();
        await _world.UntilAsync("nothing is written", IsAtRestAsync);
        Require(await AreEqualAsync(), $"the imports have changed at rest: {_difference}");
        await DeleteAsync();
        await _states.ConvergeAsync();
    }

    private async Task<bool> TryEstablishAsync() =>
        _world.Slots.All(slot =>
            _world.FindLeader(slot.Datacenter)?.Running?.Server.Raft.Configuration.VoterCount == ServerWorld.Count
        )
        && await _acceptor.TryAsync(PeeringMethods.GenerateToken, new() { PeerName = "dc2" })
            is { PeeringToken: var token }
        && PeeringToken.Decode(token).Value.ServerAddresses?.Count == ServerWorld.Count
        && await _dialer.TryAsync(PeeringMethods.Establish, new() { PeerName = "dc1", PeeringToken = token })
            is not null;

    private async Task ChangeAsync(PeeredCluster cluster)
    {
        while (_hasFaults)
        {
            await cluster.ChangeAsync(_random, allowsWildcard: cluster == _acceptor);
            var forbidden = cluster == _acceptor ? PeeredCluster.Unlisted : "consul";
            var leak = (await cluster.ImportsAsync())?.Find(it => it.StartsWith(forbidden, StringComparison.Ordinal));
            Require(leak is null, $"{cluster.Datacenter} has what was never exported: {leak}");
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1, 300)));
        }
    }

    private async Task CauseFaultsAsync()
    {
        var faults = new ServerFaults(_world, _random, _states);
        for (var until = _world.Time.Now + FaultsLast; _world.Time.Now < until; )
        {
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(200, 3000)));
            await (
                _random.Next(9) switch
                {
                    0 => CutAsync(),
                    1 => _world.FindLeader(AnyCluster.Datacenter)?.CrashAsync(losesPower: true) ?? Task.CompletedTask,
                    2 => new MeshClient(_world).TryConfigureAsync(
                        AnyCluster.Datacenter,
                        MeshClient.BuiltIn(_random.GetItems<long>([256, 384, 521], 1)[0])
                    ),
                    3 => RestoreAsync(),
                    4 or 5 => faults.EndAsync(),
                    _ => faults.NextAsync(),
                }
            );
        }

        _hasFaults = false;
        await faults.EndAsync();
    }

    private Task CutAsync()
    {
        _world.Pools.Network.GetSide = static it => it.GetAddressBytes()[^1] > ServerWorld.Count ? 1 : 0;
        return _world.Pools.PassAsync(TimeSpan.FromSeconds(_random.Next(4) == 0 ? 130 : 0));
    }

    private async Task RestoreAsync() => _restores += await AnyCluster.TryRestoreAsync() ? 1 : 0;

    private async Task AgreeAsync()
    {
        try
        {
            await _world.UntilAsync("imports equal exports", AreEqualAsync);
        }
        catch (TimeoutException)
        {
            throw new SafetyException($"imports never equal exports: {_difference}");
        }

        var alarm = _world
            .Running.SelectMany(static it => it.Log.Lines)
            .FirstOrDefault(static it =>
                it.Text.Contains("peer=", StringComparison.Ordinal)
                && (it.Level == LogLevel.Error || it.Text.StartsWith("rejected a resource", StringComparison.Ordinal))
            );
        Require(alarm is null, $"{alarm}");
    }

    private async Task<bool> AreEqualAsync()
    {
        foreach (var (from, to) in new[] { (_acceptor, _dialer), (_dialer, _acceptor) })
        {
            var (peering, exports, imports) = (
                await to.PeeringAsync(),
                await from.ExportsAsync(),
                await to.ImportsAsync()
            );
            if (peering?.State != "ACTIVE" || exports is null || imports is null || !exports.SequenceEqual(imports))
            {
                _difference =
                    $"{to.Datacenter} is {peering?.State} {peering?.StreamStatus.Failure}, "
                    + $"lacks [{string.Join("; ", exports?.Except(imports ?? []) ?? [])}], "
                    + $"has [{string.Join("; ", imports?.Except(exports ?? []) ?? [])}]";
                return false;
            }

            _compared += exports.Count;
        }

        return true;
    }

    private async Task<bool> IsAtRestAsync()
    {
        var before = Indexes();
        await _world.Pools.PassAsync(RestLasts);
        return before.SequenceEqual(Indexes());

        List<ulong> Indexes() => [.. _world.Running.Select(static it => it.Server.Raft.LastLog.Value)];
    }

    private async Task DeleteAsync()
    {
        var deleting = AnyCluster;
        var other = deleting == _acceptor ? _dialer : _acceptor;
        await deleting.TryAsync(PeeringMethods.Delete, new() { Peering = new() { Name = other.Datacenter } });
        await _world.UntilAsync(
            "the peering has ended on both sides",
            async () =>
                await deleting.PeeringAsync() is null
                && await other.PeeringAsync() is { State: "TERMINATED" }
                && await deleting.ImportsAsync() is []
                && await other.ImportsAsync() is []
        );
    }

    private static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new SafetyException(otherwise);
        }
    }
}
