using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Swim;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Server;
using Praetor.TestKit.Ids;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Network;
using Praetor.TestKit.Pools;
using Praetor.TestKit.Simulation;

namespace Praetor.Simulation.Servers;

/// <summary>
/// One start of a whole server: gossip, Raft, state machine, methods and the leader's tasks, until it crashes.
/// </summary>
#pragma warning disable CA1001 // CrashAsync disposes everything, and every server crashes in the end.
internal sealed class SimulatedServer
#pragma warning restore CA1001
{
    // Small, so that segments roll and followers need snapshots within a short run.
    private const int SegmentBytes = 16 << 10;
    private const int TrailingLogs = 32;

    public static readonly TimeSpan VerificationInterval = TimeSpan.FromSeconds(3);

    private readonly ServerWorld _world;
    private readonly ServerSlot _slot;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Background _background;
    private readonly PoolMember _member;
    private readonly PoolMember? _wan;
    private readonly MemoryTransport _port;
    private readonly PraetorServer _server;
    private Exception? _failure;

    public SimulatedServer(ServerWorld world, ServerSlot slot, SimProcess process)
    {
        (_world, _slot, Process) = (world, slot, process);
        _background = new Background(Log.CreateLogger<Background>(), (_, failure) => _failure ??= failure);
        _port = world.Pools.Network.Bind(slot.Address);
        _member = world.Pools.Start(slot.Number, Tagged);
        _wan =
            world.Slots.Any(other => other.Datacenter != slot.Datacenter) && world.IsFederated
                ? world.Pools.Start(slot.Number, Tagged, port: ServerSlot.WanPort)
                : null;
        _server = new PraetorServer(
            world.Configure(
                new ServerSettings
                {
                    NodeName = slot.Name,
                    Datacenter = slot.Datacenter,
                    BootstrapExpect = ServerWorld.Count,
                    ClusterVersionMax = MemberVersion.ReadLevel(slot.Tags).Version,
                    LogVerificationInterval = VerificationInterval,
                    SessionTtlMin = TimeSpan.FromSeconds(1),
                    Journal = new(BytesMax: 16 << 10, TimeSpan.FromMinutes(5), new() { Keep = [""] }),
                }
            ),
            new RaftOptions
            {
                LocalId = slot.Id,
                LocalAddress = $"{slot.Address}",
                SegmentBytes = SegmentBytes,
                TrailingLogs = TrailingLogs,
            },
            new ServerSeams
            {
                // These servers have no proxies.
                ValidateRendering = static _ => null,
                Disk = slot.Disk,
                Lan = _member.Pool,
                Wan = _wan?.Pool,
                AgentTokens = slot.Tokens,
                Time = world.Time,
                Random = new Random(world.Time.Random.Next()),
                Ids = new SeededIdSource(new Random(world.Time.Random.Next())),
                Threads = new SimLoops(world.Time),
                Servers = static () => [],
                Remote = new SimulatedCalls(world, slot.Address, () => HasCrashed),
                RaftDialer = new SimulatedDialer(_port, world),
                SnapshotDialer = new SimulatedDialer(_port, world),
                Peers = new SimulatedPeers(world, this),
                Web = world.Web,
                Certificates = world.Issuer,
                RemoteSubscriptions = new SimulatedDialer(_port, world),
                Loggers = Log,
                Meters = world.Measurements,
            }
        );
    }

    public LogRecorder Log { get; } = new();

    /// <summary>Runs its loops, its timers and the calls to it.</summary>
    public SimProcess Process { get; }

    public IPEndPoint Address => _slot.Address;

    /// <summary>Whether it has crashed: nothing reaches it or comes from it any more.</summary>
    public bool HasCrashed { get; private set; }

    public PraetorServer Server => _server;

    public async Task StartAsync()
    {
        await _server.StartAsync(CancellationToken.None);
        _server.Run(_background, _stopping.Token);
        _background.Run("raft port", AcceptAsync, _stopping.Token);
        var others = _world.Slots.Where(other => other.Number != _slot.Number).ToList();
        var lan = others
            .Where(other => other.Datacenter == _slot.Datacenter)
            .Select(static other => other.GossipAddress);
        _background.Run("join", stopping => JoinAsync(_member, lan, stopping), _stopping.Token);
        if (_wan is not null)
        {
            _background.Run(
                "join wan",
                stopping => JoinAsync(_wan, others.Select(static other => other.WanAddress), stopping),
                _stopping.Token
            );
        }
    }

    /// <summary>Calls a method in its process: during a stall the call waits.</summary>
    public Task<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        Process.CallAsync(
            async () => await _server.Link.CallAsync(method, request, cancellationToken),
            cancellationToken
        );

    /// <summary>The other members of the WAN pool will take it for failed, while it responds to calls.</summary>
    public Task StopWanGossipAsync() => _wan?.StopAsync() ?? Task.CompletedTask;

    /// <summary>The other members of the LAN pool will report it as failed, while its Raft node keeps running.</summary>
    public Task StopLanGossipAsync() => _member.StopAsync();

    /// <summary>Ends it at once: from the first moment on nothing reaches its disk.</summary>
    public async Task CrashAsync()
    {
        ThrowIfFailed();
        HasCrashed = true;
        _slot.Disk.ChangesUntilPowerFails = 0;
        _stopping.Cancel();
        Process.Resume();
        await _background.StoppedAsync();
        await _member.StopAsync();
        await StopWanGossipAsync();
        await _port.DisposeAsync();
        await _server.DisposeAsync();
    }

    /// <summary>
    /// A loop that ended by an exception would have ended the process: that is a defect, unless the server has crashed.
    /// </summary>
    public void ThrowIfFailed()
    {
        if (_failure is not null && !HasCrashed)
        {
            throw new InvalidOperationException($"{_slot.Name} ended: {_failure.Message}", _failure);
        }
    }

    private PoolOptions Tagged(PoolOptions options) =>
        options with
        {
            Member = options.Member with
            {
                Tags = _slot.Tags,
                Profile = SwimProfile.Lan,
                ReconnectInterval = TimeSpan.FromSeconds(2),
            },
        };

    private async Task AcceptAsync(CancellationToken stopping)
    {
        while (true)
        {
            var stream = new ConnectionStream(await _port.AcceptAsync(stopping), _world);
            _background.Run("raft connection", ending => ServeAsync(stream, ending), stopping);
        }
    }

    private async Task ServeAsync(ConnectionStream stream, CancellationToken stopping)
    {
        await using (stream)
        {
            try
            {
                await _server.ServeRaftAsync(stream, stopping);
            }
            catch (Exception ended) when (ended is IOException or WireFormatException)
            {
                // The other side is gone.
            }
        }
    }

    /// <summary>Joins the others as an agent does that is configured with retry_join.</summary>
    private async Task JoinAsync(PoolMember member, IEnumerable<IPEndPoint> addresses, CancellationToken stopping)
    {
        var others = addresses.Select(static address => $"{address}");
        while ((await member.Pool.JoinAsync([.. others], ignoresOldEvents: true, stopping)).Joined == 0)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), _world.Time, stopping);
        }
    }
}
