using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Tokens;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Encryption;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;
using Praetor.Platform.Ids;
using Praetor.Platform.Loops;
using Praetor.Platform.Tls;
using Praetor.Server.Coordinates;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Snapshots;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Ids;
using Praetor.TestKit.Network;
using Praetor.TestKit.Simulation;

namespace Praetor.Server.Tests.Running;

/// <summary>
/// A whole server, a cluster of one with its disk in memory, whose methods are called as the agent beside it does. It
/// runs in real time, unless it is started in a simulated world.
/// </summary>
internal sealed class RunningServer : IAsyncDisposable
{
    private static readonly ServerId Id = new("11111111-2222-3333-4444-555555555555");

    private readonly CancellationTokenSource _stop = new();
    private readonly Background _background = new(
        NullLogger<Background>.Instance,
        (loop, unexpected) => throw new InvalidOperationException($"{loop}: {unexpected}")
    );
    private readonly GossipPool? _wan;
    private readonly PraetorServer _server;

    private RunningServer(
        ServerSettings settings,
        Func<IReadOnlyList<ServerCoordinate>> servers,
        GossipPool? lan = null,
        GossipPool? wan = null,
        IDisk? disk = null,
        ILoggerFactory? loggers = null,
        IRemoteServers? remote = null,
        SimWorld? world = null,
        Func<ServerSeams, ServerSeams>? changed = null
    )
    {
        var time = world ?? TimeProvider.System;
        Lan = lan ?? LonePool.Create("alpha", Tags("dc1"), time);
        _wan = wan;
        _server = new PraetorServer(
            settings with
            {
                BootstrapExpect = 1,
            },
            new RaftOptions { LocalId = Id, LocalAddress = "127.0.0.1:8300" },
            (changed ?? (static it => it))(
                new ServerSeams
                {
                    // These servers have no proxies.
                    ValidateRendering = static _ => null,
                    Disk = disk ?? new MemoryDisk(),
                    Lan = Lan,
                    Wan = wan,
                    Time = time,
                    Random = new Random(1),
                    Ids = world is null ? new RandomIdSource() : new SeededIdSource(world.Random),
                    Threads = world is null ? new DedicatedThreads() : new SimLoops(world),
                    Servers = servers,
                    Remote = remote ?? new UnreachableServers(),
                    Web = Web,
                    Certificates = new X509Issuer(),
                    RemoteSubscriptions = new UnreachableServers(),
                    SnapshotDialer = new UnreachableServers(),
                    Loggers = loggers ?? NullLoggerFactory.Instance,
                }
            )
        );
    }

    /// <summary>The pool of its datacenter.</summary>
    public GossipPool Lan { get; }

    /// <summary>The identity providers that it reaches.</summary>
    public SimulatedWeb Web { get; } = new();

    /// <summary>What a server called alpha is told; its coordinates are written as soon as they come.</summary>
    public static ServerSettings Settings { get; } =
        new()
        {
            NodeName = "alpha",
            Datacenter = "dc1",
            CoordinatePeriod = TimeSpan.FromMilliseconds(1),
        };

    /// <summary>The same with the service mesh.</summary>
    public static ServerSettings WithMesh { get; } = Settings with { CA = new() { Provider = "consul" } };

    /// <summary>Starts one, and waits until it has done what a new leader does.</summary>
    /// <param name="servers">What the pool between datacenters knows.</param>
    public static async Task<RunningServer> StartAsync(params ServerCoordinate[] servers)
    {
        var server = new RunningServer(Settings, () => servers);
        await server.StartAsync();
        await server.AwaitFirstRoundAsync();
        return server;
    }

    /// <summary>
    /// Starts one, and calls an action when the server has been created but has not yet loaded its log.
    /// </summary>
    public static async Task<RunningServer> StartAsync(IMeterFactory meters, Action beforeStart)
    {
        var server = new RunningServer(Settings, static () => [], changed: it => it with { Meters = meters });
        beforeStart();
        await server.StartAsync();
        return server;
    }

    /// <summary>Starts one with a stand-in for the xDS renderer.</summary>
    public static async Task<RunningServer> StartAsync(Func<ConfigEntry, string?> validateRendering)
    {
        var server = new RunningServer(
            Settings,
            static () => [],
            changed: it => it with { ValidateRendering = validateRendering }
        );
        await server.StartAsync();
        await server.AwaitFirstRoundAsync();
        return server;
    }

    /// <summary>Starts one whose log a test reads.</summary>
    public static async Task<RunningServer> StartAsync(ILoggerFactory loggers)
    {
        var server = new RunningServer(Settings, static () => [], loggers: loggers);
        await server.StartAsync();
        return server;
    }

    /// <summary>Starts one with settings of a test's making.</summary>
    public static async Task<RunningServer> StartAsync(ServerSettings settings, ILoggerFactory? loggers = null)
    {
        var server = new RunningServer(settings, static () => [], loggers: loggers);
        await server.StartAsync();
        return server;
    }

    /// <summary>Starts a server that announces itself as Consul, and so decides as it would beside Consul.</summary>
    public static Task<RunningServer> StartAsConsulAsync(ServerSettings settings)
    {
        var tags = Tags("dc1");
        tags["build"] = "1.16.4:f8cda0a9";
        return StartAsync(LonePool.Create("alpha", tags, TimeProvider.System), wan: null, settings: settings);
    }

    /// <summary>Starts one with a gossip key, and with seams of a test's making.</summary>
    public static async Task<RunningServer> StartEncryptedAsync(
        ServerSettings settings,
        Func<ServerSeams, ServerSeams> changed
    )
    {
        var lan = LonePool.Create("alpha", Tags("dc1"), TimeProvider.System, Keyring.Create(new byte[32], []).Ring);
        var server = new RunningServer(settings, static () => [], lan, changed: changed);
        await server.StartAsync();
        return server;
    }

    /// <summary>Starts one whose loops and timers run in a simulated world.</summary>
    public static async Task<RunningServer> StartAsync(
        SimWorld world,
        IDisk disk,
        ServerSettings? settings = null,
        ILoggerFactory? loggers = null
    )
    {
        var server = new RunningServer(
            settings ?? Settings,
            static () => [],
            disk: disk,
            loggers: loggers,
            world: world
        );
        await server.StartAsync();
        return server;
    }

    /// <summary>Starts one in a simulated world that can peer.</summary>
    public static async Task<RunningServer> StartAsync(
        SimWorld world,
        ServerSettings settings,
        IPeerDialer peers,
        ILoggerFactory loggers,
        IMeterFactory meters
    )
    {
        var tags = Tags(settings.Datacenter);
        tags["grpc_tls_port"] = "8503";
        var server = new RunningServer(
            settings,
            static () => [],
            LonePool.Create("alpha", tags, world),
            loggers: loggers,
            world: world,
            changed: it => it with { Peers = peers, Meters = meters }
        );
        await server.StartAsync();
        return server;
    }

    /// <summary>Starts one in pools of a test's making, which it owns.</summary>
    /// <param name="lan">The pool of its datacenter.</param>
    /// <param name="wan">The pool between datacenters.</param>
    /// <param name="disk">What an earlier server left; null for an empty disk.</param>
    /// <param name="remote">Responds to its requests to other servers; null: none can be reached.</param>
    /// <param name="settings">Null for <see cref="Settings"/>.</param>
    public static async Task<RunningServer> StartAsync(
        GossipPool lan,
        GossipPool? wan,
        IDisk? disk = null,
        IRemoteServers? remote = null,
        ServerSettings? settings = null
    )
    {
        var server = new RunningServer(settings ?? Settings, static () => [], lan, wan, disk, remote: remote);
        await server.StartAsync();
        return server;
    }

    /// <summary>Replaces the limits of requests.</summary>
    public void LimitRequests(RequestLimits limits) => _server.LimitRequests(limits);

    public void LimitState(long bytesMax) => _server.LimitState(bytesMax);

    public void MemberChanged(SerfEvent.Member change) => _server.MemberChanged(change);

    /// <summary>What a server of a datacenter says of itself.</summary>
    public static SortedList<string, string> Tags(string datacenter) =>
        new()
        {
            ["role"] = "consul",
            ["dc"] = datacenter,
            ["id"] = Id.Value,
            ["port"] = "8300",
            ["build"] = Release.BuildTag,
        };

    public TokenResolver Tokens => _server.Tokens;

    public string ManagementSecret => _server.ManagementSecret;

    /// <summary>Responds to those who follow a service.</summary>
    public ISubscriptions Subscriptions => _server.Subscriptions;

    public IPeerAcceptor PeerAcceptor => _server.PeerAcceptor;

    /// <summary>Saves and restores its state.</summary>
    public ISnapshotLink Snapshots => _server.Snapshots;

    /// <summary>The archive of a snapshot.</summary>
    public async Task<byte[]> SaveAsync(string token = "")
    {
        await using var saved = (await Snapshots.SaveAsync(new() { Token = token }, default)).Value;
        var archive = new MemoryStream();
        await saved.WriteArchiveAsync(archive, default);
        return archive.ToArray();
    }

    /// <summary>Calls a method and gives its result.</summary>
    public ValueTask<RpcResult<TReply>> TryAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken client = default
    ) => _server.Link.CallAsync(method, request, client);

    /// <summary>Calls a method that succeeds.</summary>
    public async Task<TReply> CallAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request)
    {
        var result = await TryAsync(method, request);
        return result.TryGet(out var reply, out var error) ? reply : throw new InvalidOperationException(error.Text);
    }

    /// <summary>Registers an instance of a service on a node of its own, with a check.</summary>
    public async Task RegisterAsync(string node, string service) =>
        await CallAsync(
            CatalogMethods.Register,
            new RegisterRequest
            {
                Node = node,
                Address = "10.0.0.1",
                Service = new NodeService { Service = service },
                Check = new HealthCheck
                {
                    CheckID = "c",
                    Status = HealthStatus.Passing,
                    ServiceID = service,
                },
            }
        );

    public async ValueTask DisposeAsync()
    {
        _server.EndWaits();
        _stop.Cancel();
        await _background.StoppedAsync();
        await _server.DisposeAsync();
        await Lan.DisposeAsync();
        if (_wan is not null)
        {
            await _wan.DisposeAsync();
        }

        _stop.Dispose();
    }

    private async Task StartAsync()
    {
        await _server.StartAsync(CancellationToken.None);
        Lan.Run(_background, _stop.Token);
        _wan?.Run(_background, _stop.Token);
        _server.Run(_background, _stop.Token);
    }

    /// <summary>
    /// The leader registers its own node last in its first round. After that, only the test changes the state.
    /// </summary>
    public async Task AwaitFirstRoundAsync(string token = "")
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        for (var nodes = new IndexedNodes(); nodes.Nodes is not [_, ..]; )
        {
            var request = new DCSpecificRequest { Token = token, MinQueryIndex = nodes.Index };
            nodes = (await TryAsync(CatalogMethods.ListNodes, request, timeout.Token)).TryGet(
                out var reply,
                out var error
            )
                ? reply
                : throw new InvalidOperationException(error.Text);
        }
    }

    /// <summary>Waits until the leader has given its Raft cluster an ID.</summary>
    public async Task AwaitRaftClusterIdAsync()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (_server.RaftClusterId is null)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, timeout.Token);
        }
    }
}
