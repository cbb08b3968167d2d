using Praetor.Foundation.Text;
using Praetor.Model;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// One of three servers supports only the lowest cluster version, and exits if it receives a log entry or a snapshot
/// that stores a higher version. It is down, is removed, joins again, is upgraded and is rolled back. Both downgrades
/// run beside faults and writes of a newer field. Then the same server runs Praetor 1.0.0, is upgraded and is rolled back,
/// while clients send the commands that version 2 applies differently. The servers must have equal states at equal indexes.
/// </summary>
public sealed class VersionScenario
{
    private const string OlderBuild = "1.20.0:cv0:praetor-0.9.0";
    private const string Version1Build = "1.20.0:cv1:praetor-1.0.0";
    private const int Writers = 2;

    private readonly ServerWorld _world;
    private readonly Random _random;
    private readonly StateComparer _states;
    private readonly ServerFaults _faults;
    private readonly ServerSlot _older;
    private int _accepted;
    private int _repairs;

    private VersionScenario(ServerWorld world, int seed)
    {
        _world = world;
        _random = new Random(seed);
        _states = new StateComparer(world);
        _faults = new ServerFaults(world, _random, _states);
        _older = world.Slots[seed % ServerWorld.Count];
    }

    private bool IsOlderVoter => _world.Leader?.Running?.Server.Raft.Configuration.IsVoter(_older.Id) == true;

    /// <exception cref="SimulationException">A property is broken.</exception>
    public static SimulationReport Run(int seed)
    {
        var world = new ServerWorld(seed);
        var scenario = new VersionScenario(world, seed);
        world.Run(scenario.RunAsync);
        return new SimulationReport(world.Time.Steps, scenario._accepted, Elections: 0, scenario._states.Compared);
    }

    private async Task RunAsync()
    {
        _older.Build = OlderBuild;
        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        var autopilot = await CallAsync(OperatorMethods.AutopilotGetConfiguration, new());
        await CallAsync(
            OperatorMethods.AutopilotSetConfiguration,
            new() { Config = autopilot with { CleanupDeadServers = false } }
        );
        await ExpectRejectionAsync(_older.Name);

        await RemoveOlderAsync();
        var archive = await SaveAsync();
        await JoinAgainAsync();
        Require((await RestoreAsync(archive))?.Code == RpcErrorCode.Invalid, "a restore of a newer state is rejected");

        await RestartAsync(_older, Release.BuildTag);
        await CallAsync(CatalogMethods.Register, Registration("probe", hasPorts: true));
        await _world.UntilAsync("the newer state is restored", async () => await RestoreAsync(archive) is null);
        await _states.ConvergeAsync();

        await RollBackAsync();
        await ChangeApplyRulesAsync();
        foreach (var slot in _world.Slots)
        {
            await slot.CrashAsync(losesPower: false);
        }
    }

    /// <summary>The older server counts while it is down, even for a leader that has never seen it in gossip.</summary>
    private async Task RemoveOlderAsync()
    {
        await _older.CrashAsync(losesPower: true);
        await _world.Pools.PassAsync(TimeSpan.FromSeconds(15));
        await ExpectRejectionAsync(_older.Name);
        await Task.WhenAll(_world.Slots.Where(it => it != _older).Select(static it => RestartAsync(it, it.Build)));
        await ExpectRejectionAsync("cluster version 1");
        await CallAsync(OperatorMethods.RaftRemovePeerByID, new() { ID = _older.Id.Value });
        await CallAsync(CatalogMethods.Register, Registration("probe", hasPorts: true));
    }

    private async Task JoinAgainAsync()
    {
        await _older.StartAsync();
        await _world.Pools.PassAsync(TimeSpan.FromSeconds(10));
        Require(
            _world.Running.Count(it => it.Server.Raft.Configuration.Find(_older.Id) is null) == 2,
            "a stored field keeps the older server out"
        );
        var status = await CallAsync(VersionMethods.Get, new());
        Require(
            status.Conflicts is [var conflict] && conflict.Contains("probe/web", StringComparison.Ordinal),
            "the leader names the record"
        );
        await DowngradeAsync(() => Task.FromResult(IsOlderVoter));
        await ExpectRejectionAsync(_older.Name);
        await _states.ConvergeAsync();
    }

    private async Task RollBackAsync()
    {
        var hold = new VersionHoldRequest { IsHeld = true, Version = ClusterVersions.Consul };
        await DowngradeAsync(async () => await AnyServer().TryAsync(VersionMethods.Hold, hold) is { Error: null });
        await RestartAsync(await LeaderAsync(), Release.BuildTag);
        await ExpectRejectionAsync("an operator holds");
        await RestartAsync(_older, OlderBuild);
        await _states.ConvergeAsync();
    }

    private async Task ChangeApplyRulesAsync()
    {
        await SendRepairedCommandsAsync(ClusterVersions.Consul);
        await RestartAsync(_older, Version1Build);
        await CallAsync(VersionMethods.Hold, new());
        await SendRepairedCommandsAsync(ClusterVersions.V1);
        await RestartAsync(_older, Release.BuildTag);
        await SendRepairedCommandsAsync(ClusterVersions.V2);
        await CallAsync(VersionMethods.Hold, new() { IsHeld = true, Version = ClusterVersions.V1 });
        await RestartAsync(_older, Version1Build);
        await SendRepairedCommandsAsync(ClusterVersions.V1);
    }

    /// <summary>
    /// Sends an invalid <c>cas</c>, evades a lock delay, and removes what keeps the virtual IP of a sidecar. A server is
    /// restarted afterwards, so that it applies the entries again.
    /// </summary>
    private async Task SendRepairedCommandsAsync(int version)
    {
        await _world.UntilAsync(
            $"the cluster has version {version}",
            async () => (await CallAsync(VersionMethods.Get, new())).Version == version
        );
        var name = $"repair-{_repairs++}";
        var proxy = new NodeService
        {
            Kind = ServiceKinds.ConnectProxy,
            Service = $"{name}-proxy",
            Port = 1,
            Proxy = new() { DestinationServiceName = name },
        };
        var node = new RegisterRequest { Node = name, Address = "10.0.1.1" };
        await CallAsync(CatalogMethods.Register, node with { Service = proxy });
        await CallAsync(CatalogMethods.Register, node with { Service = new() { Service = name } });
        var session = new Session
        {
            Node = name,
            NodeChecks = [],
            LockDelay = GoDuration.FromSeconds(15),
        };
        var holder = await CallAsync(SessionMethods.Apply, new() { Op = SessionOp.Create, Session = session });
        await CallAsync(CatalogMethods.Register, node with { Node = "rival" });
        var rival = await CallAsync(
            SessionMethods.Apply,
            new() { Op = SessionOp.Create, Session = session with { Node = "rival" } }
        );

        var cas = new TxnOp
        {
            Check = new()
            {
                Verb = TxnVerb.Cas,
                Check = new() { Node = "missing", CheckID = "c" },
            },
        };
        var removal = new TxnOp
        {
            Node = new()
            {
                Verb = TxnVerb.Delete,
                Node = new() { Name = name },
            },
        };
        Require(await FailsAsync(Lock(rival), cas), "an invalid cas fails its transaction");
        Require(!await FailsAsync(Lock(holder)), "the failed transaction has taken no lock");
        Require(await FailsAsync(removal, Lock(rival)), "a transaction cannot evade a lock delay");

        var defaults = ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = name });
        await CallAsync(ConfigEntryMethods.Apply, new(defaults));
        await CallAsync(CatalogMethods.Deregister, new() { Node = name, ServiceID = name });
        var expected = version < ClusterVersions.V2 ? RpcErrorCode.Invalid : default(RpcErrorCode?);
        await _world.UntilAsync(
            "the last config entry of a sidecar is deleted only at version 2",
            async () =>
                await AnyServer().TryAsync(ConfigEntryMethods.Delete, new(defaults)) is { } it
                && it.Error?.Code == expected
        );
        await CallAsync(CatalogMethods.Deregister, new() { Node = name });

        var restarted = AnyServer();
        await RestartAsync(restarted, restarted.Build);
        await _states.ConvergeAsync();

        TxnOp Lock(string by) =>
            new()
            {
                KV = new()
                {
                    Verb = KvOp.Lock,
                    Entry = new() { Key = name, Session = by },
                },
            };

        async Task<bool> FailsAsync(params TxnOp[] operations) =>
            (await CallAsync(TxnMethods.Apply, new() { Ops = operations })).Errors is [_, ..];
    }

    /// <summary>
    /// Repeats a step until it succeeds, while faults occur and clients add and remove the newer field.
    /// </summary>
    private async Task DowngradeAsync(Func<Task<bool>> step)
    {
        await CallAsync(CatalogMethods.Deregister, new() { Node = "probe" });
        var downgrade = _world.UntilAsync("the version is lowered", step);
        var writers = Enumerable.Range(0, Writers).Select(number => WriteAsync($"writer-{number}", downgrade)).ToList();
        for (var faults = _random.Next(8); faults > 0; faults--)
        {
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1, 2000)));
            await _faults.NextAsync();
        }

        await _faults.EndAsync();
        await Task.WhenAll([.. writers, downgrade]);
    }

    private async Task WriteAsync(string node, Task until)
    {
        while (!until.IsCompleted)
        {
            if (
                await AnyServer().TryAsync(CatalogMethods.Register, Registration(node, hasPorts: true)) is
                { Error: null }
            )
            {
                _accepted++;
                await CheckAfterAcceptanceAsync();
            }

            await CallAsync(CatalogMethods.Register, Registration(node, hasPorts: false));
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1, 400)));
        }
    }

    /// <summary>Once the version is held or the older server is a peer, no record may have the newer field.</summary>
    private async Task CheckAfterAcceptanceAsync()
    {
        var isLowered =
            _older.Build == OlderBuild
                ? _world.Leader?.Running?.Server.Raft is { } raft
                    && raft.Configuration.Find(_older.Id) is not null
                    && raft.ConfigurationIndex <= raft.Commit
                : (await CallAsync(VersionMethods.Get, new())).Held;
        if (isLowered)
        {
            var report = await CallAsync(VerificationMethods.DowngradeReport, new() { RequireConsistent = true });
            Require(report.Obstacles is [], "no record has the newer field after the downgrade");
        }
    }

    /// <summary>The check's interval changes, because the two versions decide such a write differently.</summary>
    private RegisterRequest Registration(string node, bool hasPorts) =>
        new()
        {
            Node = node,
            Address = "10.0.1.1",
            Service = new()
            {
                Service = "web",
                Port = 80,
                Ports = hasPorts
                    ?
                    [
                        new()
                        {
                            Name = "http",
                            Port = 80,
                            Default = true,
                        },
                    ]
                    : null,
            },
            Check = new() { CheckID = "c", Interval = $"{_random.Next(1, 10)}s" },
        };

    private Task ExpectRejectionAsync(string cause) =>
        _world.UntilAsync(
            $"the newer field is rejected with \"{cause}\"",
            async () =>
            {
                var result = await AnyServer().TryAsync(CatalogMethods.Register, Registration("probe", hasPorts: true));
                Require(result is not { Error: null }, "the newer field is rejected");
                return result?.Error?.Text.Contains(cause, StringComparison.Ordinal) == true;
            }
        );

    private async Task<byte[]> SaveAsync()
    {
        var leader = await LeaderAsync();
        var index = await _states.CompareAsync(leader) ?? throw new NoProgressException("the leader saves no snapshot");
        return await StateComparer.ArchiveAsync(leader, index);
    }

    private async Task<RpcError?> RestoreAsync(byte[] archive)
    {
        var leader = (await LeaderAsync()).Running!; // A leader is running.
        return await leader.Process.CallAsync(
            async () =>
                await leader.Server.Snapshots.RestoreAsync(new(), new MemoryStream(archive), CancellationToken.None),
            CancellationToken.None
        );
    }

    private static async Task RestartAsync(ServerSlot slot, string build)
    {
        await slot.CrashAsync(losesPower: true);
        slot.Build = build;
        await slot.StartAsync();
    }

    private async Task<ServerSlot> LeaderAsync()
    {
        ServerSlot? leader = null;
        await _world.UntilAsync("a server leads", () => Task.FromResult((leader = _world.Leader) is not null));
        return leader!; // The wait has found it.
    }

    /// <summary>Repeats a call until it succeeds.</summary>
    private async Task<TReply> CallAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request)
    {
        RpcResult<TReply>? result = null;
        await _world.UntilAsync(
            $"{method.Name} succeeds",
            async () => (result = await (_world.Leader ?? AnyServer()).TryAsync(method, request)) is { Error: null }
        );
        return result.GetValueOrDefault().Value;
    }

    private ServerSlot AnyServer() => _world.Slots[_random.Next(ServerWorld.Count)];

    private static void Require(bool holds, string property)
    {
        if (!holds)
        {
            throw new SafetyException($"Violated: {property}");
        }
    }
}
