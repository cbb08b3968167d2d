using System.Diagnostics.Metrics;
using System.Net;
using System.Runtime;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Agent.Audit;
using Praetor.Agent.Diagnosis;
using Praetor.Agent.Membership;
using Praetor.Agent.Persistence;
using Praetor.Agent.Streaming;
using Praetor.Agent.Telemetry;
using Praetor.Configuration;
using Praetor.Consensus;
using Praetor.Consensus.Conversion;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Serf;
using Praetor.Grpc.Calling;
using Praetor.Grpc.Services;
using Praetor.Grpc.Serving;
using Praetor.Model.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Platform.Files;
using Praetor.Platform.Ids;
using Praetor.Platform.Login;
using Praetor.Platform.Loops;
using Praetor.Platform.Network;
using Praetor.Platform.ObjectStores;
using Praetor.Platform.Storage;
using Praetor.Platform.Tls;
using Praetor.Probes;
using Praetor.Processes.Self;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Praetor.Server;
using Praetor.Server.AutoConfig;
using Praetor.Server.RaftPeers;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Readers;
using Praetor.ServerCalls.Snapshots;
using Praetor.Sockets;
using Praetor.Xds.Validation;

namespace Praetor.Composition;

/// <summary>The role of a server: the replicated state and Raft run in this process.</summary>
internal sealed class ServerRole : IAgentRole
{
    private readonly ServerId _id;
    private readonly PraetorServer _server;
    private readonly OutgoingCalls _outgoing;
    private readonly AuditedCalls _grpcCalls;
    private readonly GrpcServer _grpcServer;
    private readonly GatewayFederation? _federation;
    private readonly ServerPort _port;
    private readonly ServerPresence _presence;
    private readonly NodeConfig _node;
    private readonly ConsulConversion _conversion;
    private readonly RestartReadiness _readiness;

    /// <param name="config">The agent's configuration.</param>
    /// <param name="nodeId">The agent's UUID, which is the server's ID in Raft.</param>
    /// <param name="disk">The data directory.</param>
    /// <param name="pools">The gossip pools.</param>
    /// <param name="search">Looks for an existing cluster after the start.</param>
    /// <param name="tls">TLS between agents and servers.</param>
    /// <param name="ids">Generates UUIDs, such as session IDs.</param>
    /// <param name="access">Where the calls of other agents are logged.</param>
    /// <param name="report">Builds this agent's status report when other agents request it.</param>
    /// <param name="loggers">Where the server logs.</param>
    /// <param name="meters">Where the server's measurements go.</param>
    public ServerRole(
        AgentConfig config,
        string nodeId,
        IDisk disk,
        AgentPools pools,
        ClusterSearch search,
        JoinTargets joinTargets,
        ServerPortTls tls,
        IIdSource ids,
        AccessLogs access,
        OwnReport report,
        ILoggerFactory loggers,
        AgentTelemetry meters
    )
    {
        _id = new ServerId(nodeId);
        Search = search;
        _presence = new ServerPresence(disk, TimeProvider.System, loggers.CreateLogger<ServerPresence>());
        _node = config.Node;
        _outgoing = new OutgoingCalls(config, tls, GetLockedKeys, loggers, meters);
        var raft = BuildRaftOptions(config, _id) with { WaitsForLeader = !search.IsFinished };
        _conversion = new(disk, raft, TimeProvider.System, new Random(), loggers.CreateLogger<ConsulConversion>());
        _server = new PraetorServer(
            BuildSettings(config),
            raft,
            CreateSeams(config, disk, pools, ids, loggers, meters) with
            {
                Tls = tls.Details,
                MakeReport = report.MakeAsync,
                JournalSink = access.JournalSink,
                HasSearched = () => search.IsFinished,
                ResolveJoinAddresses = joinTargets.ResolveAsync,
                CAKey = NodeMachine.ReadCAKey(config),
                ReadLoad = () => meters.CopyLoad(config.Node),
                ReadClients = () => ClientSurvey.Read(Queue!), // The server gets no request before the queue exists.
            }
        );
        _federation = GatewayFederation.Install(config, _server.Gateways, _outgoing.Dialer, pools.Wan, tls, loggers);
        if (config.AutoEncrypt.AllowTls || config.AutoConfig.Authorizes)
        {
            tls.TrustClientRoots(_server.MeshRoots);
        }

        _readiness = new(_server.Link, raft, () => _server.Raft, config.Node.Datacenter, TimeProvider.System);
        Link = config.Performance is { UsesStreams: true, ServesStreams: true }
            ? StreamedHealth.ForServer(_readiness)
            : _readiness;
        var calls = new AuditedCalls(
            _server.LinkForRemoteCallers,
            _server.Snapshots,
            Tokens,
            access.Denials,
            config.Audit.IncludesRpc ? access.Audit : null
        );
        _grpcCalls = calls with { Source = "grpc" };
        Queue = FairQueue.CreateForProcess(TimeProvider.System, Tokens.IsEnabled ? Tokens.GetClient : null);
        _grpcServer = new GrpcServer(CreatePortServices(config), Queue, TimeProvider.System, loggers, meters);
        var portOptions = BuildPortOptions(config, calls, tls, loggers, meters);
        _port = new ServerPort(portOptions, TimeProvider.System, loggers.CreateLogger<ServerPort>());
    }

    public FairQueue Queue { get; }

    public ClusterSearch Search { get; }

    public (long State, long Restoring) MeasureState() => _server.MeasureState();

    public IServerLink Link { get; }

    public IRemoteServers Remote => _outgoing.Connections;

    // Enough for 500 client agents that each read 16 names from this server, in addition to their subscriptions.
    public RecentReads Reads { get; } = new(countMax: 8192, TimeProvider.System);

    public TokenResolver Tokens => _server.Tokens;

    public ISnapshotLink Snapshots => _server.Snapshots;

    /// <inheritdoc cref="ConsulConversion.IsNeeded"/>
    public bool NeedsConversion => _conversion.IsNeeded;

    public bool KnowsLeader => _server.Raft.Leader is not null;

    /// <summary>The services that only servers offer on the gRPC ports.</summary>
    public IEnumerable<IGrpcService> DataplaneServices =>
        ExternalServices.CreateForServer(_grpcCalls, _server.Dataplanes).Append(PeerService);

    /// <summary>The gRPC service that the servers of cluster peers call.</summary>
    public IGrpcService PeerService => ExternalServices.CreateForPeers(_grpcCalls, _server.PeerAcceptor);

    /// <inheritdoc cref="PraetorServer.ManagementSecret"/>
    public string ManagementSecret => _server.ManagementSecret;

    /// <inheritdoc cref="PraetorServer.CountProxies"/>
    public int CountProxies() => _server.CountProxies();

    /// <inheritdoc cref="PraetorServer.CountAvoidedServers"/>
    public int CountAvoidedServers() => _server.CountAvoidedServers();

    /// <inheritdoc cref="PraetorServer.NextFault"/>
    public CancellationToken NextFault => _server.NextFault;

    public async ValueTask StartAsync(CancellationToken cancellationToken)
    {
        if ((_server.ValidateSettings ?? _presence.ValidateAbsence(_node.ServerRejoinAgeMax)) is { } rejection)
        {
            throw new StartException(rejection);
        }

        _port.Bind();

        // Disable background garbage collection, which makes the snapshot restore an eighth slower. Pauses do no harm,
        // because no requests are served yet.
        var usual = GCSettings.LatencyMode;
        GCSettings.LatencyMode = GCLatencyMode.Batch;
        try
        {
            if (NeedsConversion)
            {
                await _server.ConvertAsync(_conversion, cancellationToken);
            }

            await _server.StartAsync(cancellationToken);
        }
        finally
        {
            GCSettings.LatencyMode = usual;
        }

        _conversion.CreateGuard();
        _readiness.Start(_node.ReadReplica);
    }

    public void Run(Background background, CancellationToken stopping)
    {
        _server.Run(background, stopping);
        background.Run("server-port", _port.RunAsync, stopping);
        background.Run("server-connections", _outgoing.Connections.RunAsync, stopping);
        background.Run("server-presence", _presence.RunAsync, stopping);
        if (_federation is not null)
        {
            background.Run("join WAN through gateways", _federation.Joins.RunAsync, stopping);
        }
    }

    public void Apply(AgentConfig config)
    {
        _outgoing.Connections.CallTimeout = config.Limits.RpcClientTimeout.ToTimeout();
        _port.ConnectionsPerClientMax = config.Limits.RpcMaxConnectionsPerClient;
        _server.LimitRequests(BuildRequestLimits(config.Limits));
        _server.LimitState(config.Limits.StateBytesMax);
        _server.BootstrapEntries(config.BootstrapEntries);
        _server.UseRaftTimes(BuildRaftOptions(config, _id));
        _server.ScheduleSnapshots(BuildSnapshotPolicy(config.Raft));
    }

    public void MemberChanged(SerfEvent.Member change) => _server.MemberChanged(change);

    public bool IsInOwnCluster(ServerMember server) => _server.IsInOwnCluster(server);

    public IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>> Stats(LocalAgent agent) =>
        ServerStats.Collect(agent, _server.Raft, _id);

    public ValueTask HandOverLeadershipAsync(CancellationToken cancellationToken) =>
        _server.HandOverLeadershipAsync(cancellationToken);

    public void DropCaches() => _server.DropCaches();

    public void EndWaits() => _server.EndWaits();

    public async ValueTask DisposeAsync()
    {
        _port.Dispose();
        _grpcServer.Dispose();
        await _outgoing.DisposeAsync();
        await _server.DisposeAsync();
    }

    public static TimeSpan ComputeElectionTimeout(AgentConfig config) =>
        TimeSpan.FromSeconds(config.Performance.RaftMultiplier);

    private ServerSeams CreateSeams(
        AgentConfig config,
        IDisk disk,
        AgentPools pools,
        IIdSource ids,
        ILoggerFactory loggers,
        IMeterFactory meters
    ) =>
        new()
        {
            Disk = disk,
            // With -dev, the disk is in memory. As in Consul, the operator's files are then read from data_dir if it is
            // set, and otherwise from the working directory.
            OperatorFiles = config.DevMode ? new FileDisk(Path.Combine(".", config.Node.DataDirectory)) : null,
            Lan = pools.Lan,
            Wan = pools.Wan,
            Time = PreciseClock.Instance,
            Random = new Random(),
            Ids = ids,
            Threads = new DedicatedThreads(),
            Servers = () => ServerCoordinates.Collect(pools),
            Web = new SocketWebClient(TimeProvider.System),
            Files = new ConfigFiles(),
            AwsLogin = AwsBearerToken.CreateAsync,
            Certificates = new X509Issuer(),
            CreateBackupStore = config.TakesBackups
                ? place => BackupStores.Create(place.WithKeyFrom(config.BackupCredentials))
                : null,
            Prober = new ExternalProber(
                TimeProvider.System,
                new MachineNetwork(),
                OpenFileLimit.Current,
                loggers.CreateLogger<ExternalProber>()
            ),
            Entropy = new SystemEntropy(),
            ValidateRendering = EntryValidation.Validate,
            Reads = Reads,
            Remote = _outgoing.Connections,
            RemoteSubscriptions = _outgoing.Grpc,
            Peers = new PeerDialer(TimeProvider.System),
            SnapshotDialer = new SnapshotDialer(_outgoing.Dialer),
            RaftDialer = new RaftDialer(_outgoing.Dialer, pools.Lan, config.Node.Datacenter),
            Loggers = loggers,
            Meters = meters,
        };

    private IEnumerable<IGrpcService> CreatePortServices(AgentConfig config) =>
        ServerPortServices
            .Create(
                _grpcCalls,
                _server.Dataplanes,
                config.Performance.ServesStreams ? _server.Subscriptions : null,
                Reads
            )
            .Append(PeerService);

    private ServerPortOptions BuildPortOptions(
        AgentConfig config,
        AuditedCalls calls,
        ServerPortTls tls,
        ILoggerFactory loggers,
        IMeterFactory meters
    ) =>
        new()
        {
            Address = ListenSockets.Widen(new IPEndPoint(config.Addresses.Bind, config.Ports.Server)),
            LinkFor = client => new RecordingLink(
                calls with
                {
                    Source = client.ToString(),
                },
                Reads,
                ReaderEntry.Agent,
                client
            ),
            Raft = _server.ServeRaftAsync,
            RaftThreads = new DedicatedThreads(),
            Snapshot = (connection, client, stopping) =>
                SnapshotConnection.ServeAsync(
                    connection,
                    calls with
                    {
                        Source = client.ToString(),
                    },
                    TimeProvider.System,
                    stopping
                ),
            Grpc = _grpcServer.ServeAsync,
            GossipPackets = _federation is null ? null : _federation.Pool.ServePacketsAsync,
            GossipStream = _federation is null ? null : _federation.Pool.ServeStreamAsync,
            Queue = Queue,
            AuthorizeLarge = AuthorizeLargeAsync,
            HandshakeTimeout = config.Limits.RpcHandshakeTimeout.ToTimeout(),
            ConnectionsPerClientMax = config.Limits.RpcMaxConnectionsPerClient,
            Descriptors = ConnectionDescriptors.CreateLimit(loggers),
            Tls = tls.Current,
            Meters = meters,
        };

    private async ValueTask<RpcError?> AuthorizeLargeAsync(string token, CancellationToken cancellationToken) =>
        (await Tokens.ResolveAsync(token, cancellationToken)).TryGet(out var permissions, out var unknown)
            ? permissions.RequireForLargeRequest()
            : unknown;

    private static ServerSettings BuildSettings(AgentConfig config) =>
        new()
        {
            NodeName = config.Node.Name,
            Datacenter = config.Node.Datacenter,
            PrimaryDatacenter = config.Node.PrimaryDatacenter,
            FederatesThroughGateways = config.Connect.MeshGatewayWanFederation,
            Acl = config.Acl.Settings,
            BootstrapEntries = config.BootstrapEntries,
            CA = config.Connect.Enabled ? config.Connect.CA : null,
            IsPeeringEnabled = config.Connect.IsPeeringEnabled,
            HasGrpcTls = config.Ports.GrpcTls > 0,
            Locality =
                config.Node.Region.Length > 0 ? new() { Region = config.Node.Region, Zone = config.Node.Zone } : null,
            AllowsAutoEncrypt = config.AutoEncrypt.AllowTls,
            AutoConfig = BuildAutoConfig(config),
            Domain = config.Node.Domain,
            BootstrapExpect = config.Node.Bootstrap || config.DevMode ? 1 : config.Node.BootstrapExpect,
            Autopilot = new AutopilotConfig
            {
                CleanupDeadServers = config.Autopilot.CleanupDeadServers,
                LastContactThreshold = config.Autopilot.LastContactThreshold,
                MaxTrailingLogs = (ulong)config.Autopilot.MaxTrailingLogs,
                MinQuorum = config.Autopilot.MinQuorum,
                ServerStabilizationTime = config.Autopilot.ServerStabilizationTime,
            },
            QueryWaits = config.Http.QueryWaits,
            SessionTtlMin = config.Limits.SessionTtlMin.ToTimeSpan(),
            CoordinatePeriod = config.Internal.CoordinatePeriod.ToTimeSpan(),
            CoordinateBatchSize = config.Internal.CoordinateBatchSize,
            CoordinateBatchesMax = config.Internal.CoordinateMaxBatches,
            LogVerificationInterval = config.Raft.VerificationInterval,
            Backups = config.Backups,
            Journal = config.Journal,
            StateBytesMax = config.Limits.StateBytesMax,
            RpcHoldTimeout = config.Performance.RpcHoldTimeout.ToTimeout(),
            RequestLimits = BuildRequestLimits(config.Limits),
        };

    private static AutoConfigSettings? BuildAutoConfig(AgentConfig config) =>
        config.AutoConfig.Authorizes
            ? new AutoConfigSettings(config.AutoConfig.Jwt, config.AutoConfig.Assertions)
            {
                VerifiesIncomingGossip = config.Encryption.VerifyIncoming,
                VerifiesOutgoingGossip = config.Encryption.VerifyOutgoing,
            }
            : null;

    private static RequestLimits BuildRequestLimits(LimitsConfig limits) =>
        new(
            limits.RequestMode switch
            {
                "enforcing" => RequestLimitMode.Enforcing,
                "permissive" => RequestLimitMode.Permissive,
                _ => RequestLimitMode.Disabled,
            },
            limits.RequestReadRate,
            limits.RequestWriteRate
        );

    private static SnapshotPolicy BuildSnapshotPolicy(RaftConfig config)
    {
        // A timer rejects a negative period, and fires only once with a period of zero.
        var ticks = Math.Max(config.SnapshotInterval.ToTimeout().Ticks, 5 * TimeSpan.TicksPerMillisecond);
        return new SnapshotPolicy(new TimeSpan(ticks), config.SnapshotThreshold, config.TrailingLogs);
    }

    private static RaftOptions BuildRaftOptions(AgentConfig config, ServerId id)
    {
        var address = new IPEndPoint(config.Addresses.Advertise, config.Ports.Server).ToString();
        var multiplier = config.Performance.RaftMultiplier;
        var snapshots = BuildSnapshotPolicy(config.Raft);
        return new RaftOptions
        {
            LocalId = id,
            LocalAddress = address,
            HeartbeatInterval = TimeSpan.FromMilliseconds(100 * multiplier),
            ElectionTimeout = ComputeElectionTimeout(config),
            LeaderLease = TimeSpan.FromMilliseconds(500 * multiplier),
            SnapshotInterval = snapshots.Interval,
            SnapshotThreshold = snapshots.Threshold,
            TrailingLogs = snapshots.TrailingLogs,
            SegmentBytes = config.Raft.SegmentSizeMegabytes << 20,
            CachesLog = !config.Raft.DisableLogCache,
        };
    }

    private LockedKeys GetLockedKeys() => Queue.LockedKeys;
}
