using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Consensus.Conversion;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Aws;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Files;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Diagnosis;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Server.AutoConfig;
using Praetor.Server.Commands;
using Praetor.Server.Coordinates;
using Praetor.Server.Federation;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Readers;
using Praetor.ServerCalls.Snapshots;

namespace Praetor.Server;

/// <summary>A server: the replicated state, the methods that read and change it, and the leader's tasks.</summary>
public sealed partial class PraetorServer : IAsyncDisposable
{
    private readonly ServerCore _core;
    private readonly ServerFeatures _features;
    private readonly RaftNode _raft;
    private readonly LeaderLoop _leaderLoop;
    private readonly CancellationTokenSource _leaving = new();
    private readonly ILogger _logger;

    /// <param name="settings">The server's part of the configuration.</param>
    /// <param name="raftOptions">Raft's part of the configuration.</param>
    /// <param name="seams">The disk, network, clock and so on that the server uses.</param>
    public PraetorServer(ServerSettings settings, RaftOptions raftOptions, ServerSeams seams)
    {
        _logger = seams.Loggers.CreateLogger<PraetorServer>();
        _core = new ServerCore(settings, raftOptions, seams, _leaving.Token);
        _features = new ServerFeatures(_core);
        _raft = _core.Raft;
        _leaderLoop = new(_raft, _core.LeaderTasks, _core.Metrics.Leadership, seams.Time, _core.Logger<LeaderLoop>());

        var path = new RequestPath(
            _core.Methods,
            _core.Callers,
            _raft,
            _core.Forwarding,
            _core.FollowerReads,
            _core.LostDisk,
            settings,
            seams.Time,
            _core.Jitter,
            _leaving.Token
        );
        Link = new IncomingLink(path, _core.Limiter, _raft, _core.Metrics.Requests, IncomingLink.Internal);
        LinkForRemoteCallers = new IncomingLink(
            path,
            _core.Limiter,
            _raft,
            _core.Metrics.Requests,
            IncomingLink.Remote
        );
    }

    /// <summary>Sends requests of the agent in the same process to this server.</summary>
    public IServerLink Link { get; }

    /// <summary>Sends requests of other agents and servers to this server.</summary>
    public IServerLink LinkForRemoteCallers { get; }

    /// <summary>Resolves tokens from this server's state, also for the agent in the same process.</summary>
    public TokenResolver Tokens => _core.Tokens;

    /// <summary>The configuration error that prevents this server from starting, or null.</summary>
    public string? ValidateSettings => _features.AutoConfigError?.Text;

    /// <summary>
    /// Returns the mesh CA's root certificates from this server's state, in PEM format. Thread-safe.
    /// </summary>
    public string MeshRoots() =>
        string.Join('\n', _core.Store.View().StoredCARoots().Roots.Select(static it => it.Value.RootCert));

    /// <summary>Replaces the rate limits for requests. Thread-safe.</summary>
    public void LimitRequests(RequestLimits limits) => _core.Limiter.Apply(limits);

    /// <summary>Replaces <see cref="ServerSettings.StateBytesMax"/>. From any thread.</summary>
    public void LimitState(long bytesMax) => _core.Quota.ConfiguredBytes = bytesMax;

    /// <summary>Returns the bytes of the state, and of a second state that a restore is building.</summary>
    public (long State, long Restoring) MeasureState() => (_core.Quota.Bytes, _core.Store.RestoringBytes);

    /// <summary>Replaces the policy for snapshots of a server that has started. From any thread.</summary>
    public void ScheduleSnapshots(SnapshotPolicy policy) => _raft.Apply(policy);

    /// <inheritdoc cref="RaftNode.UseTimes"/>
    public void UseRaftTimes(RaftOptions times) => _raft.UseTimes(times);

    /// <summary>
    /// Replaces the bootstrap config entries, which the leader creates if they are missing. Thread-safe.
    /// </summary>
    public void BootstrapEntries(IReadOnlyList<ConfigEntry> entries)
    {
        _features.EntryBootstrap.Replace(entries);
        _core.LeaderTasks.Wake();
    }

    /// <summary>Serves the subscriptions to service health.</summary>
    public ISubscriptions Subscriptions => _features.Subscriptions;

    /// <summary>Serves the clients that have no agent.</summary>
    public IDataplaneCalls Dataplanes => _features.Dataplanes;

    /// <summary>Accepts peering streams from other clusters.</summary>
    public IPeerAcceptor PeerAcceptor => _features.PeerAcceptor;

    /// <summary>Chooses the mesh gateways that lead to other datacenters.</summary>
    public GatewayLocator Gateways => _features.Gateways;

    /// <summary>This server's Raft state.</summary>
    public RaftView Raft => _raft.View;

    /// <summary>The ID of this server's Raft cluster, or null while it has none.</summary>
    public RaftClusterId? RaftClusterId => _raft.Identity.Id;

    /// <inheritdoc cref="ServerDirectory.IsInOwnCluster"/>
    public bool IsInOwnCluster(ServerMember server) => _core.Directory.IsInOwnCluster(server);

    /// <inheritdoc cref="Probing.SelfProbe.NextFault"/>
    public CancellationToken NextFault => _core.Probe.NextFault;

    /// <summary>Counts the other live servers of this datacenter that proxies should not use. Thread-safe.</summary>
    public int CountAvoidedServers() =>
        _core
            .Directory.Own()
            .Count(it => it.IsAlive && it.Server.Id != _core.LocalId.Value && _core.Probe.IsAvoided(it.Server));

    /// <summary>The secret of the servers' own ACL token. Empty if ACLs are disabled.</summary>
    public string ManagementSecret => _core.Store.View().ServerSecret;

    /// <inheritdoc cref="State.StateView.CountProxies"/>
    public int CountProxies() => _core.Store.View().CountProxies();

    /// <summary>Saves this server's state, and restores a snapshot into the cluster.</summary>
    public ISnapshotLink Snapshots => _features.Snapshots;

    /// <summary>Runs a conversion with this server's state quota. Call this before <see cref="StartAsync"/>.</summary>
    /// <exception cref="StorageException">The conversion has failed.</exception>
    public async ValueTask ConvertAsync(ConsulConversion conversion, CancellationToken cancellationToken)
    {
        using var unreported = new ServerMetrics(meters: null, _core.Settings.Datacenter, _core.Time);
        await conversion.RunAsync(
            () => new ScratchState(_core.Quota.OwnBytesMax, unreported.Commands, _core.Time),
            cancellationToken
        );
    }

    /// <summary>Opens the log and restores the newest snapshot.</summary>
    /// <exception cref="StorageException">The disk fails, is corrupt, or holds a Consul raft.db.</exception>
    public async ValueTask StartAsync(CancellationToken cancellationToken)
    {
        await _raft.StartAsync(cancellationToken);
        _core.UnappliedAcls.Load();
        _core.LostDisk.Load();
        _features.CreateGauges();
    }

    /// <summary>Starts the server's loops; they run until stopping.</summary>
    public void Run(Background background, CancellationToken stopping)
    {
        background.Run("raft", _raft.RunAsync, stopping);
        background.Run("tokens", Tokens.RunAsync, stopping);
        background.Run("follower-reads", _core.FollowerReads.RunAsync, stopping);
        background.Run("self-probe", _core.Probe.RunAsync, stopping);
        background.Run("server-probes", ending => _core.Probe.Servers.RunAsync(static () => { }, ending), stopping);
        _leaderLoop.Run(background, stopping);
        foreach (var (name, run) in _core.Loops)
        {
            background.Run(name, run, stopping);
        }
    }

    /// <summary>Serves a connection that another server opened for Raft; completes when it has ended.</summary>
    /// <exception cref="IOException">The connection broke.</exception>
    public Task ServeRaftAsync(Stream connection, CancellationToken stopping) => _raft.ServeAsync(connection, stopping);

    /// <summary>A member of the LAN pool joined, left, failed or changed. From any thread; does not wait.</summary>
    public void MemberChanged(SerfEvent.Member change)
    {
        if (
            change is { Change: MemberChange.Joined, Who: var member }
            && ServerMember.From(member.Name, member.Address, member.Tags) is { Address: var server }
            && server.Datacenter == _core.Settings.Datacenter
        )
        {
            LogServerJoined(_logger, server.Name, server.Address, server.Datacenter);
        }

        _core.LeaderTasks.Wake();
        _features.RaftPeersLoop.Wake();
    }

    /// <summary>
    /// Transfers the leadership, if this server has it, before a shutdown. Otherwise clients could not write until the
    /// other servers notice the shutdown.
    /// </summary>
    public async ValueTask HandOverLeadershipAsync(CancellationToken cancellationToken)
    {
        if (_raft.View is { IsLeader: true, Configuration.VoterCount: > 1 })
        {
            await _raft.TransferLeadershipAsync(target: null, cancellationToken);
        }
    }

    /// <summary>
    /// Prepares for shutdown. Closes all subscriptions, and completes all blocking queries with their current results,
    /// including forwarded queries. Requests no longer wait for a leader.
    /// </summary>
    public void EndWaits() => _leaving.Cancel();

    /// <summary>Frees the histories of the change stream and the traffic under memory pressure. From any thread.</summary>
    public void DropCaches()
    {
        _core.ChangeStreamHistory.DropHistory();
        _features.ProxyReports.DropHistory();
    }

    public async ValueTask DisposeAsync()
    {
        await _raft.DisposeAsync();
        Tokens.Dispose();
        _core.Metrics.Dispose();
        _leaving.Dispose();
    }

    // Consul's text, which people and their log filters search for.
    [LoggerMessage(
        LogLevel.Information,
        "Adding LAN server: server=\"{Server} (Addr: tcp/{Address}) (DC: {Datacenter})\""
    )]
    private static partial void LogServerJoined(ILogger logger, string server, string address, string datacenter);
}

/// <summary>The disk, network, clock and so on that a server uses.</summary>
public sealed record ServerSeams
{
    public required IDisk Disk { get; init; }

    /// <summary>Where an operator puts the file <c>acl-bootstrap-reset</c>; null for <see cref="Disk"/>.</summary>
    public IDisk? OperatorFiles { get; init; }

    /// <summary>The LAN pool, whose members the leader registers in the catalog.</summary>
    public required GossipPool Lan { get; init; }

    /// <summary>The WAN pool; null where it is disabled.</summary>
    public GossipPool? Wan { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>For election timeouts and for the jitter of blocking queries.</summary>
    public required Random Random { get; init; }

    public required IIdSource Ids { get; init; }

    public required ILoopThreads Threads { get; init; }

    /// <summary>
    /// Returns the servers of every datacenter that are alive according to the WAN pool, this one included. The
    /// function is thread-safe and non-blocking, and each returned list is immutable.
    /// </summary>
    public required Func<IReadOnlyList<ServerCoordinate>> Servers { get; init; }

    /// <summary>Reaches the identity providers of auth methods, and Vault.</summary>
    public required IWebClient Web { get; init; }

    /// <summary>Reads the files that the configuration of Vault names; null for a server that has none.</summary>
    public IConfigFiles? Files { get; init; }

    /// <summary>
    /// Signs a login in the <see cref="AwsLoginFormat"/> with this host's AWS credentials. Null if that is unavailable.
    /// </summary>
    public Func<AwsLoginOptions, CancellationToken, Task<string>>? AwsLogin { get; init; }

    /// <summary>Creates the keys and certificates of the mesh CA.</summary>
    public required ICertificateIssuer Certificates { get; init; }

    /// <summary>Returns the current TLS settings of the server port. Thread-safe.</summary>
    public Func<ServerTlsDetails> Tls { get; init; } = static () => new(new(), []);

    /// <summary>
    /// Creates the report of this server's agent. The argument names the requesting member. Thread-safe.
    /// </summary>
    public Func<string, CancellationToken, ValueTask<RpcResult<AgentReport>>> MakeReport { get; init; } =
        static (_, _) => new(RpcError.Invalid("this server is not running inside an agent"));

    /// <summary>
    /// The private key of the servers' CA in PEM, for joining servers. If it is null, join tokens are rejected.
    /// </summary>
    public string? CAKey { get; init; }

    /// <summary>
    /// Returns the load samples that this server's agent has recorded during the last hour. Thread-safe.
    /// </summary>
    public Func<AgentLoad> ReadLoad { get; init; } = static () => AgentLoad.Empty;

    /// <summary>Returns the busiest clients of this server's agent. Thread-safe.</summary>
    public Func<AgentClients> ReadClients { get; init; } = static () => AgentClients.Empty;

    /// <summary>
    /// Whether the agent has finished its search for an existing cluster. The server bootstraps no cluster before that.
    /// Thread-safe.
    /// </summary>
    public Func<bool> HasSearched { get; init; } = static () => true;

    /// <summary>Returns the addresses that the agent was told to join. Null if the server runs without an agent.</summary>
    public Func<CancellationToken, Task<IReadOnlyList<IPAddress>>>? ResolveJoinAddresses { get; init; }

    /// <summary>The reads that the agent has recorded, or null if the server runs without an agent.</summary>
    public RecentReads? Reads { get; init; }

    /// <summary>Opens the location of a backup plan; null for a server that takes no backups.</summary>
    public Func<BackupPlace, IBackupStore>? CreateBackupStore { get; init; }

    /// <summary>
    /// Returns the field of a config entry that cannot be rendered for proxies, with the cause, or null. The executable
    /// supplies the xDS renderer, which a server does not reference. Thread-safe.
    /// </summary>
    public required Func<ConfigEntry, string?> ValidateRendering { get; init; }

    /// <summary>Receives the journal's events for the audit log; null if they are not exported.</summary>
    public Journal.JournalSink? JournalSink { get; init; }

    /// <summary>Probes external services; null for a server that runs no checks.</summary>
    public IExternalProber? Prober { get; init; }

    /// <summary>For encrypting the identity files of backups; null for a server that writes none.</summary>
    public IEntropy? Entropy { get; init; }

    /// <summary>Calls methods of other servers.</summary>
    public required IRemoteServers Remote { get; init; }

    /// <summary>Subscribes at servers of other datacenters.</summary>
    public required IRemoteSubscriptions RemoteSubscriptions { get; init; }

    /// <summary>Connects to other servers to save and restore their state.</summary>
    public required ISnapshotDialer SnapshotDialer { get; init; }

    /// <summary>Calls the servers of peers; null for a server that dials none.</summary>
    public IPeerDialer? Peers { get; init; }

    /// <summary>Opens connections for Raft to other servers; null for a server that is always the only one.</summary>
    public IRaftDialer? RaftDialer { get; init; }

    /// <summary>The ACL tokens of this server's agent, including the replication token.</summary>
    public AgentTokens AgentTokens { get; init; } = new();

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>Where measurements go; null if none are reported.</summary>
    public IMeterFactory? Meters { get; init; }
}
