using Praetor.Agent.Streaming;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Histories;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Reads through a client agent that shares them, by seed. Under the faults of <see cref="ServerFaults"/>, consistent
/// reads are linearizable, also those that block. Afterwards, with streams that fall silent and an agent that is cut
/// off, no stale response is older than it says. While the agent reaches a server, none is older than two seconds.
/// </summary>
public sealed class AgentScenario : ICallTarget
{
    private const int Clients = 8;

    private static readonly TimeSpan FaultsLast = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(2);

    // How far a healthy follower may be behind an acknowledged write.
    private static readonly TimeSpan FollowerLagMax = TimeSpan.FromMilliseconds(300);

    private readonly ServerWorld _world;
    private readonly SimulatedAgent _agent;
    private readonly Random _random;
    private readonly Dictionary<string, ulong> _indexes = new(StringComparer.Ordinal);

    // The version of the service, as its port.
    private int _port;
    private int _fromView;

    private AgentScenario(ServerWorld world, SimulatedAgent agent, int seed) =>
        (_world, _agent, _random) = (world, agent, new Random(seed));

    /// <exception cref="SimulationException">A property is broken.</exception>
    public static SimulationReport Run(int seed)
    {
        var world = new ServerWorld(seed);
        var (responses, fromView) = (0, 0);
        world.Run(async () =>
        {
            await Task.WhenAll(world.Slots.Select(static slot => slot.StartAsync()));
            using var agent = new SimulatedAgent(world, ServerWorld.Count + 1);
            await agent.Member.Pool.JoinAsync(
                [.. world.Slots.Select(static it => $"{it.GossipAddress}")],
                ignoresOldEvents: true,
                CancellationToken.None
            );
            var scenario = new AgentScenario(world, agent, seed);
            responses = await scenario.CheckHistoryAsync();
            await scenario.CheckAgesAsync(isCutOff: false);
            await scenario.CheckAgesAsync(isCutOff: true);
            fromView = scenario._fromView;
            await agent.Member.StopAsync();
        });
        return new SimulationReport(world.Time.Steps, responses, 0, fromView);
    }

    /// <summary>Calls through the agent. Half of the reads of keys wait briefly for a change.</summary>
    public async Task<RpcResult<TReply>?> TryAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request
    )
    {
        if (request is KeyRequest read && _random.Next(2) == 0)
        {
            request = (TRequest)
                (object)(
                    read with
                    {
                        MinQueryIndex = _indexes.GetValueOrDefault($"{read.Key}"),
                        MaxQueryTime = GoDuration.FromMilliseconds(_random.Next(1, 300)),
                    }
                );
        }

        var result = await CallDeadline.RunAsync(
            ended => _agent.Link.CallAsync(method, request, ended),
            TimeSpan.FromMilliseconds(_random.Next(50, 3000)),
            _world.Time,
            CancellationToken.None
        );
        if (request is KeyRequest requested && result.Error is null && result.Value is QueryMeta reply)
        {
            _indexes[$"{requested.Key}"] = reply.Index;
        }

        return result;
    }

    private async Task<int> CheckHistoryAsync()
    {
        await ChangeServiceAsync();
        ICallTarget[] targets = [this, this, this, _world.Slots[0]];
        var load = new ClientLoad(
            [.. targets.Select(it => new SimulatedKvServer(_world, it, _random, pauseMax: 30))],
            Clients,
            _random.Next(1 << 20)
        );
        var states = new StateComparer(_world);
        var faults = new ServerFaults(_world, _random, states);
        using var stopping = new CancellationTokenSource();
        var clients = load.RunAsync(stopping.Token);
        for (var end = _world.Time.Now + FaultsLast; _world.Time.Now < end; await faults.NextAsync())
        {
            for (
                var next = _world.Time.Now + TimeSpan.FromMilliseconds(_random.Next(200, 3000));
                _world.Time.Now < next;

            )
            {
                await ReadServiceAsync();
            }
        }

        await faults.EndAsync();
        stopping.Cancel();
        await clients;
        await states.ConvergeAsync();
        return LinearizabilityChecker.Check(load.History.Operations) is [var violation, ..]
            ? throw new SafetyException($"{violation}")
            : load.History.Responses;
    }

    private async Task CheckAgesAsync(bool isCutOff)
    {
        // A follower whose connection has not recovered from the faults rightly confirms an old state.
        await _world.UntilAsync(
            "all servers follow the leader",
            async () =>
            {
                await ChangeServiceAsync();
                var commit = _world.Leader?.Running?.Server.Raft.Commit;
                await _world.Pools.PassAsync(FollowerLagMax);
                return _world.Running.All(it => it.Server.Raft.Applied >= commit);
            }
        );
        await _world.UntilAsync(
            "the view responds",
            async () => await ReadServiceAsync() is { Backend: StreamedHealth.Streaming }
        );
        _agent.AreStreamsSilent = true;
        _world.Pools.Network.GetSide = address => isCutOff && address.Equals(_agent.Member.Address.Address) ? 1 : 0;
        await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(_random.Next(1500)));
        await ChangeServiceAsync();
        for (var changed = _world.Time.Now; _world.Time.Now < changed + (2 * AgeMax); )
        {
            if (
                await ReadServiceAsync() is { Backend: StreamedHealth.Streaming, Nodes: [var instance] } reply
                && instance.Service?.Port != _port
                && _world.Time.Now - changed - FollowerLagMax is var age
                && ((age > AgeMax && !isCutOff) || age > reply.LastContact.ToTimeSpan())
            )
            {
                throw new SafetyException($"A response from a dead stream is {age} old, and says {reply.LastContact}");
            }
        }

        _agent.AreStreamsSilent = false;
        _world.Pools.Network.GetSide = static _ => 0;
    }

    private Task ChangeServiceAsync()
    {
        var request = new RegisterRequest
        {
            Node = SimulatedKvServer.ClientsNode,
            Address = "10.0.1.1",
            Service = new NodeService
            {
                ID = "web",
                Service = "web",
                Port = ++_port,
            },
        };
        return _world.UntilAsync(
            "the service is registered",
            async () => await _world.Slots[0].TryAsync(CatalogMethods.Register, request) is { Error: null }
        );
    }

    private async Task<IndexedCheckServiceNodes?> ReadServiceAsync()
    {
        await _world.Pools.PassAsync(TimeSpan.FromMilliseconds(50));
        var request = new ServiceSpecificRequest { ServiceName = "web", AllowStale = true };
        var reply = await TryAsync(HealthMethods.ServiceNodes, request) is { Error: null } result ? result.Value : null;
        _fromView += reply?.Backend == StreamedHealth.Streaming ? 1 : 0;
        return reply;
    }
}
