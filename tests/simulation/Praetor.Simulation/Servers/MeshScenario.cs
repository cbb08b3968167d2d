using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Signing;

namespace Praetor.Simulation.Servers;

/// <summary>
/// The mesh of two datacenters by seed. Roots are rotated, providers changed and routes written under
/// <see cref="ServerFaults"/>, while Vault and the other datacenter come and go. With an even seed the servers begin
/// without a CA, and get it in a rolling restart. Always: the trust domain stays, no published root is lost, a
/// new root is cross-signed, and each leaf has a serial number of its own and is valid under the roots of both
/// datacenters. Once the faults stop: both sign under one root, have bound the primary's route, and then write no more.
/// </summary>
public sealed class MeshScenario
{
    private static readonly TimeSpan FaultsLast = TimeSpan.FromSeconds(30);

    // Longer than the longest pause before a retry of the leader's tasks.
    private static readonly TimeSpan RestLasts = TimeSpan.FromSeconds(10);

    private readonly ServerWorld _world;
    private readonly Random _random;
    private readonly MeshClient _mesh;
    private readonly SimulatedVault _vault;
    private readonly StateComparer _states;
    private readonly HashSet<(string Signer, ulong Serial)> _leaves = [];
    private readonly Dictionary<string, IndexedCARoots> _published = [];
    private bool _hasCA;
    private bool _hasFaults = true;
    private int _acknowledged;

    private MeshScenario(int seed)
    {
        _world = new ServerWorld(seed, datacenters: 2)
        {
            Configure = settings =>
                settings with
                {
                    PrimaryDatacenter = "dc1",
                    CA = _hasCA ? MeshClient.BuiltIn(256) : null,
                },
        };
        (_random, _hasCA) = (new Random(seed), seed % 2 == 1);
        (_mesh, _states) = (new MeshClient(_world), new StateComparer(_world));
        _vault = new SimulatedVault(_world.Issuer, _world.Time);
    }

    /// <exception cref="SimulationException">A property is broken.</exception>
    public static SimulationReport Run(int seed)
    {
        var scenario = new MeshScenario(seed);
        scenario._world.Run(scenario.RunAsync);
        var terms = scenario._world.Running.Max(static it => (int)it.Server.Raft.Term.Value);
        return new SimulationReport(scenario._world.Time.Steps, scenario._acknowledged, terms, scenario._leaves.Count);
    }

    private async Task RunAsync()
    {
        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        await _mesh.WriteAsync(MeshClient.Gateway);
        await UpgradeAsync();
        await _mesh.AgreedRootAsync();
        _world.Web.Respond = call =>
            _vault.Respond(call) is var response && _hasFaults && _random.Next(50) == 0
                ? throw new IOException("Connection reset")
                : response;
        List<Task> clients =
        [
            RepeatAsync(RotateAsync, pauseMax: 4000),
            RepeatAsync(RouteAsync, pauseMax: 2000),
            .. MeshClient.Datacenters.Select(name => RepeatAsync(() => CheckLeafAsync(name), pauseMax: 300)),
        ];
        await CauseFaultsAsync();
        await Task.WhenAll(clients);

        await _mesh.WriteAsync(MeshClient.RouteTo("last"));
        await _mesh.AgreedRootAsync();
        await _mesh.BoundEverywhereAsync();
        await _world.UntilAsync("the mesh is at rest", IsAtRestAsync);
        await _states.ConvergeAsync();
    }

    private async Task UpgradeAsync()
    {
        var older = _hasCA ? [] : _world.Slots.ToArray();
        _hasCA = true;
        _random.Shuffle(older);
        foreach (var slot in older)
        {
            await _world.UntilAsync(
                "all servers of the datacenter vote",
                () =>
                    Task.FromResult(
                        _world.FindLeader(slot.Datacenter)?.Running?.Server.Raft.Configuration.VoterCount
                            == ServerWorld.Count
                    )
            );
            await slot.CrashAsync(losesPower: false);
            await slot.StartAsync();
        }
    }

    private async Task CauseFaultsAsync()
    {
        var faults = new ServerFaults(_world, _random, _states);
        for (var until = _world.Time.Now + FaultsLast; _world.Time.Now < until; )
        {
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(200, 3000)));
            switch (_random.Next(6))
            {
                case 0:
                    _world.Pools.Network.GetSide = static it => it.GetAddressBytes()[^1] > ServerWorld.Count ? 1 : 0;
                    break;
                case 1:
                    await faults.EndAsync();
                    break;
                default:
                    await faults.NextAsync();
                    break;
            }
        }

        _hasFaults = false;
        await faults.EndAsync();
    }

    private async Task RepeatAsync(Func<Task> step, int pauseMax)
    {
        while (_hasFaults)
        {
            await step();
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1, pauseMax)));
        }
    }

    /// <summary>
    /// A change takes milliseconds, so a fault at a random time would hardly ever meet one: every third loses its
    /// leader.
    /// </summary>
    private async Task RotateAsync()
    {
        var datacenter = _random.Next(3) == 0 ? "dc2" : "dc1";
        var next =
            _random.Next(2) == 0
                ? MeshClient.Vault($"root-{_random.Next(3)}", datacenter)
                : MeshClient.BuiltIn(_random.GetItems<long>([256, 384, 521], 1)[0]);
        var change = _mesh.TryConfigureAsync(datacenter, next);
        if (_random.Next(3) == 0)
        {
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1, 30)));
            var leader = _world.FindLeader(_random.Next(3) == 0 ? "dc2" : datacenter);
            leader?.Running?.Process.Stall(TimeSpan.FromMilliseconds(_random.Next(1000, 6000)));
        }

        _acknowledged += await change ? 1 : 0;
    }

    private async Task RouteAsync()
    {
        var entry = _random.Next(3) == 0 ? MeshClient.Gateway : MeshClient.RouteTo($"s{_random.Next(1000)}");
        if (entry.Kind == ConfigEntryKinds.TcpRoute && _random.Next(3) == 0)
        {
            await _mesh.TryAsync("dc1", ConfigEntryMethods.Delete, new(entry));
            return;
        }

        await _mesh.TryAsync("dc1", ConfigEntryMethods.Apply, new(entry));
    }

    private async Task CheckLeafAsync(string datacenter)
    {
        var before = _published.GetValueOrDefault(datacenter);
        var leaf = before is null ? null : await _mesh.SignAsync(datacenter, before.TrustDomain);
        if (leaf is not null && _world.Issuer.GetDetails(leaf.CertPEM) is var details)
        {
            Require(
                _leaves.Add((details.AuthorityKeyId, details.Terms.Serial)),
                $"a serial number again: {leaf.CertPEM}"
            );
        }

        if (await _mesh.RootsAsync(datacenter) is not { Roots: { } roots } now)
        {
            return;
        }

        _published[datacenter] = now;
        var active = roots.Single(static it => it.Active);
        Require(before is null || before.TrustDomain == now.TrustDomain, $"{datacenter} has another trust domain");
        Require((before?.Roots ?? []).All(old => roots.Any(it => it.ID == old.ID)), $"{datacenter} has lost a root");
        Require(leaf is null || roots.Any(it => _mesh.IsValid(leaf.CertPEM, it)), $"{datacenter} rejects its leaf");
        if (datacenter == "dc1")
        {
            var crossSigned = (active.IntermediateCerts ?? []).Where(it =>
                _world.Issuer.GetDetails(it).KeyId == _world.Issuer.GetDetails(active.RootCert).KeyId
            );
            Require(
                roots.Count == 1 || crossSigned.Any(it => roots.Any(old => !old.Active && _mesh.IsValid(it, old))),
                $"the root {active.ID} is not cross-signed"
            );
        }
        else if (leaf is not null && await _mesh.RootsAsync("dc1") is { Roots: { } primary })
        {
            Require(primary.Any(it => _mesh.IsValid(leaf.CertPEM, it)), "dc1 rejects a leaf of dc2");
        }
    }

    /// <summary>Whether neither roots nor entries change for a while.</summary>
    private async Task<bool> IsAtRestAsync()
    {
        var before = await IndexesAsync();
        await _world.Pools.PassAsync(RestLasts);
        return !before.Contains(null) && before.SequenceEqual(await IndexesAsync());
    }

    private async Task<List<ulong?>> IndexesAsync()
    {
        var indexes = new List<ulong?>();
        foreach (var datacenter in MeshClient.Datacenters)
        {
            indexes.Add((await _mesh.RootsAsync(datacenter))?.Index);
            indexes.Add((await _mesh.ReadAsync(datacenter, ConfigEntryKinds.TcpRoute, "r"))?.Index);
        }

        return indexes;
    }

    private static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new SafetyException(otherwise);
        }
    }
}
