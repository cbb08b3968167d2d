using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Coordinates;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Model.Subscriptions;
using Praetor.Server.Acl;
using Praetor.Server.Acl.Login;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Acl.Replication;
using Praetor.Server.Acl.Resolution;
using Praetor.Server.Autopilot;
using Praetor.Server.Commands;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Coordinates;
using Praetor.Server.Group;
using Praetor.Server.Leadership;
using Praetor.Server.Methods;
using Praetor.Server.PreparedQueries;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.Server.Snapshots;
using Praetor.Server.Subscriptions;
using Praetor.Server.Verification;
using Praetor.State;

namespace Praetor.Server;

/// <summary>A server: the replicated state, the methods that read and change it, and the leader's duties.</summary>
public sealed partial class PraetorServer : IAsyncDisposable
{
    private readonly RaftNode _raft;
    private readonly RequestLimiter _limits;
    private readonly StateStore _store = new();
    private readonly LeaderLoop _leaderLoop;
    private readonly CoordinateLoop _coordinateLoop;
    private readonly GroupBootstrap _founder;
    private readonly GroupLoop _groupLoop;
    private readonly BlockingQuery _queries;
    private readonly ServerMetrics _metrics;
    private readonly LeaderInbox _inbox = new();
    private readonly SessionRenewals _renewals = new();
    private readonly ConfigEntryBootstrap _bootstrapEntries;
    private readonly EntryReplication _entryReplication;
    private readonly AclReplication _aclReplication;
    private readonly UnappliedChanges _unappliedAcls;
    private readonly StateHashes _hashes = new();
    private readonly LogVerifier _verifier;
    private readonly CancellationTokenSource _leaving = new();
    private readonly string _datacenter;
    private readonly ILogger _logger;

    /// <param name="settings">The server's part of the configuration.</param>
    /// <param name="raftOptions">Raft's part of the configuration.</param>
    /// <param name="seams">The disk, network, clock and so on that the server uses.</param>
    public PraetorServer(ServerSettings settings, RaftOptions raftOptions, ServerSeams seams)
    {
        (_datacenter, _logger) = (settings.Datacenter, seams.Loggers.CreateLogger<PraetorServer>());
        var directory = new ServerDirectory(seams.Lan, seams.Wan, settings.Datacenter);
        var lockDelays = new LockDelays(seams.Time);
        _metrics = new ServerMetrics(seams.Meters, settings.Datacenter, seams.Time);
        _raft = new RaftNode(
            raftOptions,
            new RaftSeams
            {
                Disk = seams.Disk,
                Machine = new ServerStateMachine(
                    _store,
                    lockDelays,
                    _hashes,
                    _metrics.Commands,
                    seams.Loggers.CreateLogger<ServerStateMachine>()
                ),
                Time = seams.Time,
                Random = seams.Random,
                Threads = seams.Threads,
                Loggers = seams.Loggers,
                Dialer = seams.RaftDialer,
                Peers = directory,
                Meters = seams.Meters,
            }
        );
        var forwarding = new RequestForwarding(
            directory,
            seams.Remote,
            _raft,
            settings.Datacenter,
            _metrics.Requests,
            seams.Time,
            _leaving.Token
        );
        _unappliedAcls = new UnappliedChanges(_raft, settings);
        var tokens = Tokens = new TokenResolver(
            settings.Acl,
            new TokenSeams
            {
                NodeName = settings.NodeName,
                Datacenter = settings.Datacenter,
                State = new AclState(
                    _store,
                    _raft,
                    new NewTokenWait(_store, forwarding, settings, seams.Time),
                    _unappliedAcls,
                    settings,
                    seams.Time
                ),
                Servers = new PrimaryLink(forwarding, settings),
                ServersDatacenter = settings.PrimaryDatacenter,
                AgentTokens = seams.AgentTokens,
                Time = seams.Time,
                Loggers = seams.Loggers,
                Meters = seams.Meters,
            }
        );
        var proposals = new Proposals(_raft);
        _queries = new BlockingQuery(
            _store,
            _raft,
            settings,
            seams.Time,
            new Random(seams.Random.Next()),
            seams.Loggers.CreateLogger<BlockingQuery>(),
            _metrics.Queries,
            _leaving.Token
        );
        var methods = new MethodTable(_metrics.Methods);
        new StatusMethods(_raft).AddTo(methods);
        new KvsMethods(proposals, _queries, lockDelays, settings.Acl).AddTo(methods);
        new SessionMethods(proposals, _queries, _store, _renewals, settings, seams.Ids).AddTo(methods);
        new TxnMethods(proposals, _queries, _store, lockDelays, settings).AddTo(methods);
        new CatalogReadMethods(_queries, _store, directory, settings, seams.Servers, _metrics.Lookups).AddTo(methods);
        new CatalogWriteMethods(proposals, _store).AddTo(methods);
        new HealthMethods(_queries, settings).AddTo(methods);
        new DumpMethods(_queries).AddTo(methods);
        new OverviewMethods(_store, seams.Time).AddTo(methods);
        new DiscoveryChainMethods(_queries, settings).AddTo(methods);
        var pending = new PendingCoordinates(settings.CoordinateBatchSize * settings.CoordinateBatchesMax);
        new CoordinateMethods(pending, _queries, seams.Servers).AddTo(methods);
        new EventMethods(seams.Lan, _raft).AddTo(methods);
        new KeyringMethods(seams.Lan, seams.Wan, directory, forwarding, settings).AddTo(methods);
        new ConfigEntryMethods(proposals, _queries, _store, forwarding, settings).AddTo(methods);
        new PreparedQueryMethods(proposals, _queries, _store, seams.Ids).AddTo(methods);
        new QueryExecutionMethods(
            _queries,
            tokens,
            new QueryLookup(settings, new Random(seams.Random.Next())),
            new QueryFailover(
                directory,
                forwarding,
                seams.Servers,
                settings,
                seams.Loggers.CreateLogger<QueryFailover>()
            )
        ).AddTo(methods);
        var callers = new CallerRights(tokens, _store);
        var aclMethods = new AclMethodTable(methods, settings);
        AuthorizeMethod.AddTo(aclMethods);
        new TokenReadMethods(_queries, _store, callers, _unappliedAcls, settings, seams.Time).AddTo(aclMethods);
        var acl = new AclObjects(proposals, _store, settings, seams);
        acl.AddTo(aclMethods, _queries, _raft);
        new AclLogin(proposals, _store, settings, seams).AddTo(aclMethods, _queries, acl.Writer, _raft);
        _aclReplication = new AclReplication(
            new ReplicationRounds(
                _store,
                proposals,
                new PrimaryLink(forwarding, settings),
                tokens.AgentTokens,
                settings
            ),
            _raft,
            settings,
            _metrics,
            seams.Time,
            seams.Loggers.CreateLogger<AclReplication>()
        );
        _aclReplication.AddTo(methods);
        _limits = new RequestLimiter(
            _raft,
            _metrics.Requests,
            seams.Time,
            seams.Loggers.CreateLogger<RequestLimiter>()
        );
        _limits.Apply(settings.RequestLimits);
        var path = new RequestPath(methods, callers, _raft, forwarding, settings, seams.Time, _leaving.Token);
        Link = new IncomingLink(path, _limits, _raft, _metrics.Requests, IncomingLink.Internal);
        RemoteLink = new IncomingLink(path, _limits, _raft, _metrics.Requests, IncomingLink.Remote);
        var feeds = new InstanceFeeds(seams.Time);
        _store.Observer = feeds;
        Subscriptions = new ServiceSubscriptions(
            _store,
            feeds,
            tokens,
            _raft,
            forwarding,
            seams.RemoteSubscriptions,
            settings,
            seams.Time,
            seams.Loggers.CreateLogger<ServiceSubscriptions>(),
            _leaving.Token
        );
        var local = raftOptions.LocalId;
        var progress = new ProgressReader(_raft, local, directory, seams.Remote, settings, seams.Time);
        var autopilot = new AutopilotDuty(
            _raft,
            local,
            seams.Lan,
            _store,
            progress,
            _metrics.Leadership,
            seams.Time,
            seams.Loggers.CreateLogger<AutopilotDuty>()
        );
        _metrics.Observe(_store, _raft, seams.Lan, autopilot);
        new OperatorMethods(_raft, _store, proposals, directory, progress, autopilot).AddTo(methods);
        new StateHashMethods(_raft, local, proposals, _hashes, directory, seams.Remote, seams.Time).AddTo(methods);
        LogChecksums.AddTo(methods, _raft);
        _verifier = new LogVerifier(_raft, _store, directory, settings, seams, _metrics.Verifier);
        new UsageMethods(_queries, directory, forwarding, settings).AddTo(methods);
        _groupLoop = new GroupLoop(
            _raft,
            seams.Lan,
            new GroupReconciler(_raft, local, seams.Remote, settings, seams.Loggers.CreateLogger<GroupReconciler>()),
            autopilot,
            settings,
            seams.Time
        );
        _founder = new GroupBootstrap(
            _raft,
            local,
            seams.Lan,
            seams.Remote,
            settings,
            seams.Time,
            seams.Loggers.CreateLogger<GroupBootstrap>()
        );
        Snapshots = new SnapshotMethods(
            _raft,
            tokens,
            new RemoteSnapshots(
                seams.SnapshotDialer,
                request =>
                    request.Datacenter.Length > 0 && request.Datacenter != settings.Datacenter
                        ? forwarding.ServersOf(request.Datacenter)
                        : forwarding.Leader()
            ),
            settings,
            seams.Time,
            _inbox.Wake
        );
        _entryReplication = new EntryReplication(
            _raft,
            _store,
            proposals,
            forwarding,
            settings,
            seams.AgentTokens,
            _metrics.Replication,
            seams.Time,
            seams.Loggers.CreateLogger<EntryReplication>()
        );
        _bootstrapEntries = new ConfigEntryBootstrap(
            _store,
            proposals,
            settings,
            seams.Loggers.CreateLogger<ConfigEntryBootstrap>()
        );
        var duties = new LeaderDuties(
            _raft,
            _store,
            proposals,
            acl,
            new SessionExpiry(
                _store,
                proposals,
                _renewals,
                settings,
                _metrics.Leadership,
                seams.Loggers.CreateLogger<SessionExpiry>()
            ),
            _bootstrapEntries,
            new MemberReconciler(
                seams.Lan,
                _store,
                proposals,
                settings,
                _metrics.Leadership,
                seams.Loggers.CreateLogger<MemberReconciler>()
            ),
            seams.Lan,
            lockDelays,
            settings,
            _metrics.Leadership,
            seams.Loggers.CreateLogger<LeaderDuties>()
        );
        _leaderLoop = new LeaderLoop(
            _raft,
            _inbox,
            _renewals,
            duties,
            _groupLoop,
            seams.Threads,
            seams.Time,
            seams.Loggers.CreateLogger<LeaderLoop>()
        );
        _coordinateLoop = new CoordinateLoop(
            pending,
            async (batch, cancellationToken) =>
                (
                    await proposals.ProposeListAsync<Coordinate, EmptyReply>(
                        CommandType.CoordinateBatchUpdate,
                        batch,
                        cancellationToken
                    )
                ).Error,
            settings,
            seams.Time,
            seams.Loggers.CreateLogger<CoordinateLoop>()
        );
    }

    /// <summary>Sends requests of the agent in the same process to this server.</summary>
    public IServerLink Link { get; }

    /// <summary>Sends requests of other agents and servers to this server.</summary>
    public IServerLink RemoteLink { get; }

    /// <summary>Resolves tokens from this server's state, also for the agent in the same process.</summary>
    public TokenResolver Tokens { get; }

    /// <summary>Replaces the limits of how many requests this server takes. From any thread.</summary>
    public void LimitRequests(RequestLimits limits) => _limits.Apply(limits);

    /// <summary>Replaces the policy for snapshots of a server that has started. From any thread.</summary>
    public void ScheduleSnapshots(SnapshotPolicy policy) => _raft.Apply(policy);

    /// <inheritdoc cref="RaftNode.UseTimes"/>
    public void UseRaftTimes(RaftOptions times) => _raft.UseTimes(times);

    /// <summary>Replaces the configuration entries that the leader writes where they are missing. From any thread.</summary>
    public void BootstrapEntries(IReadOnlyList<ConfigEntry> entries)
    {
        _bootstrapEntries.Replace(entries);
        _inbox.Wake();
    }

    /// <summary>Answers those who follow the health of services.</summary>
    public ISubscriptions Subscriptions { get; }

    /// <summary>This server's Raft state.</summary>
    public RaftView Raft => _raft.View;

    /// <summary>Saves this server's state, and restores one into the whole group.</summary>
    public ISnapshotLink Snapshots { get; }

    /// <summary>Opens the log and restores the newest snapshot.</summary>
    /// <exception cref="StorageException">The disk fails, is corrupt, or holds a Consul raft.db.</exception>
    public async ValueTask StartAsync(CancellationToken cancellationToken)
    {
        await _raft.StartAsync(cancellationToken);
        _unappliedAcls.Load();
    }

    /// <summary>Starts the server's loops; they run until stopping.</summary>
    public void Run(Background background, CancellationToken stopping)
    {
        background.Run("raft", _raft.RunAsync, stopping);
        background.Run("tokens", Tokens.RunAsync, stopping);
        _leaderLoop.Run(background, stopping);
        background.Run("coordinates", _coordinateLoop.RunAsync, stopping);
        background.Run("config-entries", _entryReplication.RunAsync, stopping);
        _aclReplication.Run(background, stopping);
        background.Run("bootstrap", _founder.RunAsync, stopping);
        background.Run("state-hash", _hashes.RunAsync, stopping);
        background.Run("log-verifier", _verifier.RunAsync, stopping);
        background.Run("raft group", _groupLoop.RunAsync, stopping);
    }

    /// <summary>Serves a connection that another server opened for Raft; completes when it has ended.</summary>
    /// <exception cref="IOException">The connection broke.</exception>
    public Task ServeRaftAsync(Stream connection, CancellationToken stopping) => _raft.ServeAsync(connection, stopping);

    /// <summary>A member of the LAN pool joined, left, failed or changed. From any thread; does not wait.</summary>
    public void MemberChanged(SerfEvent.Member change)
    {
        if (
            change is { Change: MemberChange.Joined, Who: var member }
            && ServerMember.Of(member.Name, member.Address, member.Tags) is { Address: var server }
            && server.Datacenter == _datacenter
        )
        {
            LogServerJoined(_logger, server.Name, server.Address, server.Datacenter);
        }

        _inbox.Wake();
        _groupLoop.Wake();
    }

    /// <summary>
    /// Makes another server the leader if this one leads, since it is about to stop: without this, clients could not write until the others have
    /// noticed it.
    /// </summary>
    public async ValueTask HandOverLeadershipAsync(CancellationToken cancellationToken)
    {
        if (_raft.View is { IsLeader: true, Configuration.VoterCount: > 1 })
        {
            await _raft.TransferLeadershipAsync(target: null, cancellationToken);
        }
    }

    /// <summary>
    /// Ends every subscription, and every blocking query with its current result, also those that another server answers, and no longer holds
    /// requests while there is no leader: the server is about to stop.
    /// </summary>
    public void EndWaits() => _leaving.Cancel();

    public async ValueTask DisposeAsync()
    {
        await _raft.DisposeAsync();
        Tokens.Dispose();
        _metrics.Dispose();
        _leaving.Dispose();
    }

    // Consul's text, which people and their log filters search for.
    [LoggerMessage(
        EventId = 5002,
        Level = LogLevel.Information,
        Message = "Adding LAN server: server=\"{Server} (Addr: tcp/{Address}) (DC: {Datacenter})\""
    )]
    private static partial void LogServerJoined(ILogger logger, string server, string address, string datacenter);
}

/// <summary>The disk, network, clock and so on that a server uses.</summary>
public sealed record ServerSeams
{
    public required IDisk Disk { get; init; }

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
    /// Returns the servers of every datacenter that are alive according to the WAN pool, this one included. May be called from any
    /// thread; does not wait, and the list never changes.
    /// </summary>
    public required Func<IReadOnlyList<ServerCoordinate>> Servers { get; init; }

    /// <summary>Reaches the identity providers of auth methods.</summary>
    public required IWebClient Web { get; init; }

    /// <summary>Calls methods of other servers.</summary>
    public required IRemoteServers Remote { get; init; }

    /// <summary>Subscribes at servers of other datacenters.</summary>
    public required IRemoteSubscriptions RemoteSubscriptions { get; init; }

    /// <summary>Connects to other servers to save and restore their state.</summary>
    public required ISnapshotDialer SnapshotDialer { get; init; }

    /// <summary>Opens connections for Raft to other servers; null for a server that is always the only one.</summary>
    public IRaftDialer? RaftDialer { get; init; }

    /// <summary>The secrets of the agent in the same process, among them that for replication.</summary>
    public AgentTokens AgentTokens { get; init; } = new();

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>Where measurements go; null if none are reported.</summary>
    public IMeterFactory? Meters { get; init; }
}
