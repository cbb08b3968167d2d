using System.Globalization;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.TestKit.Consensus;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Clients follow change streams during faults, restores and changes of their policy. Each copy that a client has had
/// must be the part of the state at its index that the token may read. The scenario learns each state from the list
/// endpoints. Every transaction compares and sets one key, so no state can pass unseen.
/// </summary>
public sealed class StreamScenario
{
    private const string Root = "11111111-1111-4111-8111-111111111111";
    private const string Clock = "~clock";
    private const int Groups = 3;

    private readonly ServerWorld _world;
    private readonly Random _random;
    private readonly StateComparer _comparer;
    private readonly ServerFaults _faults;
    private readonly List<(ulong Index, string[] Records)> _states = [(0, [])];

    // Each policy hides one group. It may apply from the time of its first attempt, and must apply from its index on.
    private readonly List<(TimeSpan TriedAt, ulong Index, int Hidden)> _policies = [];
    private readonly List<StreamClient> _clients = [];
    private AclPolicy _policy = new() { Name = "reader" };
    private ulong _clock;

    private StreamScenario(ServerWorld world, int seed)
    {
        _world = world;
        _random = new Random(seed);
        _comparer = new StateComparer(world) { Token = Root };
        _faults = new ServerFaults(world, _random, _comparer);
    }

    /// <exception cref="SimulationException">A property is broken.</exception>
    public static SimulationReport Run(int seed)
    {
        // With so little memory, the history holds about 50 writes.
        var world = new ServerWorld(seed)
        {
            Configure = static it =>
                it with
                {
                    Acl = new() { Enabled = true, InitialManagement = Root },
                    MemoryBytes = 16 << 20,
                },
        };
        var scenario = new StreamScenario(world, seed);
        world.Run(scenario.RunAsync);
        var clients = scenario._clients;
        return new SimulationReport(
            world.Time.Steps,
            clients.Sum(static it => it.Changes),
            Elections: 0,
            clients.Sum(static it => it.Copies.Count)
        );
    }

    private async Task RunAsync()
    {
        await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
        await _world.Pools.PassAsync(TimeSpan.FromSeconds(15));
        await ChangePolicyAsync();
        var token = await CallAsync(
            AclMethods.TokenSet,
            new()
            {
                Token = Root,
                Create = true,
                AclToken = new() { Policies = [new() { ID = _policy.ID }] },
            }
        );
        ChangeStreamRequest[] subjects =
        [
            new() { Prefix = "app/" },
            new() { Prefix = "app/" },
            new() { Prefix = "app/g1" },
            new() { Service = "web" },
        ];
        _clients.AddRange(
            subjects.Select(it => new StreamClient(
                _world,
                _random,
                it with
                {
                    Token = token.SecretID,
                    AllowStale = true,
                }
            ))
        );

        var changes = ChangeStateAsync();
        await Task.WhenAll([.. _clients.Select(it => it.RunAsync(() => changes.IsCompleted)), changes]);
        _clients.ForEach(Check);
        foreach (var slot in _world.Slots)
        {
            await slot.CrashAsync(losesPower: false);
        }
    }

    private async Task ChangeStateAsync()
    {
        var leader = await WriteDuringFaultsAsync();
        var saved =
            await _comparer.CompareAsync(leader) ?? throw new NoProgressException("the leader saves no snapshot");
        var archive = await StateComparer.ArchiveAsync(leader, saved);
        var hidden = _policies[^1].Hidden;
        for (var restores = 0; restores < 2; restores++)
        {
            await RestoreAsync(await WriteDuringFaultsAsync(), archive, hidden);
        }

        await WriteDuringFaultsAsync();
        await _world.UntilAsync(
            "every client has the last state",
            () => Task.FromResult(_clients.All(it => it.Copies is [.., var last] && last.Index >= _clock))
        );
    }

    /// <summary>Returns the leader after the cluster has recovered.</summary>
    private async Task<ServerSlot> WriteDuringFaultsAsync()
    {
        var faults = CauseFaultsAsync();
        for (var step = 1; step < 24; step++)
        {
            await (step % 8 == 0 ? ChangePolicyAsync() : WriteAsync());
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1, 1000)));
        }

        await faults;
        await _world.UntilAsync(
            "all servers are voters",
            () =>
                Task.FromResult(
                    _world.Slots.All(it => _world.Leader?.Running?.Server.Raft.Configuration.IsVoter(it.Id) == true)
                )
        );
        await _world.Pools.PassAsync(TimeSpan.FromSeconds(15));
        return _world.Leader ?? throw new NoProgressException("no server leads");
    }

    private async Task CauseFaultsAsync()
    {
        for (var faults = 0; faults < 5; faults++)
        {
            await _faults.NextAsync();
            await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1, 5000)));
        }

        await _faults.EndAsync();
    }

    private async Task WriteAsync()
    {
        var before = _clock;
        var tick = CreateKvOperation(
            KvOp.Cas,
            new()
            {
                Key = Clock,
                ModifyIndex = before,
                Flags = before,
            }
        );
        var operations = Enumerable.Range(0, _random.Next(1, 5)).SelectMany(_ => ChooseOperations());
        await CallAsync(TxnMethods.Apply, new() { Token = Root, Ops = [tick, .. operations] });
        var records = await ReadAsync();
        _states.Add(_clock > before ? (_clock, records) : throw new NoProgressException("a transaction has failed"));
    }

    private TxnOp[] ChooseOperations()
    {
        var group = $"g{_random.Next(Groups)}";
        var key = $"{(_random.Next(6) == 0 ? "other" : "app")}/{group}/{_random.Next(5)}";
        var node = new Node { Name = group, Address = $"10.1.0.{_random.Next(3)}" };
        var service = new NodeService
        {
            ID = "id",
            Service = _random.Next(4) == 0 ? "db" : "web",
            Port = _random.Next(1, 9999),
        };
        var check = new HealthCheck
        {
            Node = group,
            CheckID = "up",
            Status = _random.Next(2) == 0 ? HealthStatus.Passing : HealthStatus.Critical,
        };
        return _random.Next(20) switch
        {
            0 => [CreateKvOperation(KvOp.DeleteTree, new() { Key = $"app/{group}" })],
            1 or 2 => [CreateKvOperation(KvOp.Delete, new() { Key = key })],
            3 =>
            [
                new()
                {
                    Node = new() { Verb = "delete", Node = node },
                },
            ],
            < 8 =>
            [
                new()
                {
                    Node = new() { Verb = "set", Node = node },
                },
                new()
                {
                    Service = new()
                    {
                        Verb = "set",
                        Node = group,
                        Service = service,
                    },
                },
            ],
            8 or 9 =>
            [
                new()
                {
                    Node = new() { Verb = "set", Node = node },
                },
                new()
                {
                    Check = new() { Verb = "set", Check = check },
                },
            ],

            // About four values fill a page of the state.
            _ =>
            [
                CreateKvOperation(
                    KvOp.Set,
                    new()
                    {
                        Key = key,
                        Flags = (ulong)_random.Next(),
                        Value = new byte[_random.Next(60_000)],
                    }
                ),
            ],
        };
    }

    private static TxnOp CreateKvOperation(string verb, DirEntry entry) =>
        new()
        {
            KV = new() { Verb = verb, Entry = entry },
        };

    private async Task<string[]> ReadAsync()
    {
        var entries = (await CallAsync(KvMethods.List, new() { Token = Root, RequireConsistent = true })).Entries ?? [];
        var health = await CallAsync(
            HealthMethods.ServiceNodes,
            new()
            {
                Token = Root,
                RequireConsistent = true,
                ServiceName = "web",
            }
        );
        _clock = entries.Single(static it => it.Key == Clock).ModifyIndex;
        return [.. entries.Select(StreamClient.Describe), .. (health.Nodes ?? []).Select(StreamClient.Describe)];
    }

    private async Task ChangePolicyAsync()
    {
        var triedAt = _world.Time.Now;
        var hidden = _random.Next(Groups + 1);
        var rules = $$"""
            key_prefix "app/g{{hidden}}" { policy = "deny" }
            node "g{{hidden}}" { policy = "deny" }
            """;
        _policy = await CallAsync(
            AclMethods.PolicySet,
            new() { Token = Root, Policy = _policy with { Rules = rules } }
        );
        _policies.Add((triedAt, _policy.ModifyIndex, hidden));
    }

    private async Task RestoreAsync(ServerSlot leader, byte[] archive, int hidden)
    {
        var triedAt = _world.Time.Now;
        var server = leader.Running!; // A leader is running.
        var error = await server.Process.CallAsync(
            async () =>
                await server.Server.Snapshots.RestoreAsync(
                    new() { Token = Root },
                    new MemoryStream(archive),
                    CancellationToken.None
                ),
            CancellationToken.None
        );
        if (error is not null)
        {
            throw new NoProgressException($"the restore has failed: {error}");
        }

        var index = leader
            .Disk.List("raft/snapshots")
            .Max(static name => ulong.Parse(name.Split('-')[1], CultureInfo.InvariantCulture));
        _states.Add((index, await ReadAsync()));
        _policies.Add((triedAt, index, hidden));
    }

    /// <summary>A server filters with its current policy, which is that of the copy's index or a later one.</summary>
    private void Check(StreamClient client)
    {
        foreach (var (index, at, copy) in client.Copies)
        {
            var state = _states
                .Last(it => it.Index <= index)
                .Records.Where(it => it.StartsWith(client.Prefix, StringComparison.Ordinal))
                .ToList();
            var policies = _policies
                .Skip(_policies.FindLastIndex(it => it.Index <= index))
                .Where(it => it.TriedAt <= at);
            if (
                !policies.Any(policy =>
                    state.Where(it => !it.Contains($"/g{policy.Hidden}", StringComparison.Ordinal)).SequenceEqual(copy)
                )
            )
            {
                throw new SafetyException(
                    $"At index {index}, a client has [{string.Join(' ', copy)}] of [{string.Join(' ', state)}]"
                );
            }
        }

        if (!client.Resets.Contains(ResetReasons.Restore))
        {
            throw new SafetyException("A client was not told of a restore");
        }
    }

    /// <summary>Repeats a call until it succeeds.</summary>
    private async Task<TReply> CallAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request)
    {
        RpcResult<TReply>? result = null;
        await _world.UntilAsync(
            $"{method.Name} succeeds",
            async () =>
                _world.Leader is { } leader && (result = await leader.TryAsync(method, request)) is { Error: null }
        );
        return result.GetValueOrDefault().Value;
    }
}
