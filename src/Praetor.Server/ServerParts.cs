using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Login;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Acl.Resolution;
using Praetor.Server.AutoConfig;
using Praetor.Server.Autopilot;
using Praetor.Server.CA;
using Praetor.Server.Catalog;
using Praetor.Server.Commands;
using Praetor.Server.Coordinates;
using Praetor.Server.Intentions;
using Praetor.Server.Journal;
using Praetor.Server.Leadership;
using Praetor.Server.PeerStreams;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.Server.Sessions;
using Praetor.Server.Verification;
using Praetor.State;

namespace Praetor.Server;

/// <summary>
/// Builds a server for <see cref="PraetorServer"/>, which starts and disposes the parts. This file has the parts that
/// requests and loops share; the facets build the others from them, each once.
/// </summary>
internal sealed partial class ServerParts
{
    private readonly ServerSettings _settings;
    private readonly ServerSeams _seams;
    private readonly ServerId _local;
    private readonly CancellationToken _leaving;
    private readonly StateStore _store = new();
    private readonly SessionRenewals _renewals = new();
    private readonly StreamStatuses _streamStatuses = new();
    private readonly ServerDirectory _directory;
    private readonly LockDelays _lockDelays;
    private readonly InvalidationLog _invalidations;
    private readonly PendingCoordinates _coordinates;
    private readonly JournalRecorder _journal;
    private readonly Proposals _proposals;
    private readonly RequestForwarding _forwarding;
    private readonly IntentionMigration _intentions;
    private readonly Jitter _jitter;
    private readonly RecordLocks _recordLocks;
    private readonly CallerPermissions _callers;
    private readonly BlockingQuery _queries;
    private readonly AclObjects _acl;
    private readonly CertificateAuthority _ca;
    private readonly ProgressReader _progress;
    private readonly AutopilotDuty _autopilot;

    /// <param name="settings">The server's part of the configuration.</param>
    /// <param name="raftOptions">Raft's part of the configuration.</param>
    /// <param name="seams">The disk, network, clock and so on that the server uses.</param>
    /// <param name="leaving">Cancelled when the server is about to stop; ends the waits of requests.</param>
    public ServerParts(ServerSettings settings, RaftOptions raftOptions, ServerSeams seams, CancellationToken leaving)
    {
        (_settings, _seams, _local, _leaving) = (settings, seams, raftOptions.LocalId, leaving);
        _directory = new ServerDirectory(seams.Lan, seams.Wan, settings.Datacenter, settings.FederatesThroughGateways)
        {
            RaftPeers = RaftPeers,
        };
        _lockDelays = new LockDelays(seams.Time);
        _invalidations = new InvalidationLog(seams.Time, Logger<InvalidationLog>());
        _coordinates = new PendingCoordinates(settings.CoordinateBatchSize * settings.CoordinateBatchesMax);
        Metrics = new ServerMetrics(seams.Meters, settings.Datacenter, seams.Time);
        _journal = new JournalRecorder(settings.Journal, new JournalFile(seams.Disk, Logger<JournalFile>()));
        Raft = CreateRaft(raftOptions);
        Quota = new StateQuota(_store, _lockDelays, settings, seams.Time, Logger<StateQuota>());
        _proposals = new Proposals(Raft, Quota);
        _forwarding = CreateForwarding();
        _intentions = new IntentionMigration(_store, _proposals, _directory, _forwarding, settings);
        FollowerReads = CreateFollowerReads();
        UnappliedAcls = new UnappliedChanges(Raft, settings);
        Tokens = CreateTokenResolver();
        _recordLocks = new RecordLocks(settings.Acl.Enabled, Tokens.StillHasAsync);
        _callers = new CallerPermissions(Tokens, _store, namesAuthors: settings.Journal.IsOn);
        _queries = CreateQueries();
        _jitter = new Jitter(NewRandom());
        _acl = new AclObjects(_proposals, _store, settings, seams);
        _ca = new CertificateAuthority(_store, _proposals, new PrimaryLink(_forwarding, settings), settings, seams);
        var login = new LoginSeams(seams.Web, seams.Time, seams.Ids, Logger<IntroTokens>());
        IntroTokens = settings.AutoConfig is { } own
            ? AutoConfig.IntroTokens.Of(own, login)
            : default(RpcResult<IntroTokens>?);
        _progress = new ProgressReader(Raft, _local, _directory, seams.Remote, Quota, settings, seams.Time);
        _autopilot = CreateAutopilot();
        Gateways = CreateGatewayLocator();
        LeaderTasks = new LeaderTasks(seams.Threads, seams.Time);
    }

    public ServerMetrics Metrics { get; }

    public RaftNode Raft { get; }

    public StateQuota Quota { get; }

    public StateView State => _store.View();

    public FollowerReads FollowerReads { get; }

    public UnappliedChanges UnappliedAcls { get; }

    public TokenResolver Tokens { get; }

    public LeaderTasks LeaderTasks { get; }

    public StateHashes Hashes { get; } = new();

    /// <summary>Null without <c>auto_config.authorization</c>; an error if its settings are invalid.</summary>
    public RpcResult<IntroTokens>? IntroTokens { get; }

    public string MeshRoots() =>
        string.Join('\n', _store.View().StoredCARoots().Roots.Select(static it => it.Value.RootCert));

    private ServerConfiguration RaftPeers() => Raft.View.Configuration;

    private RaftNode CreateRaft(RaftOptions options) =>
        new(
            options,
            new RaftSeams
            {
                Disk = _seams.Disk,
                Machine = new ServerStateMachine(
                    _store,
                    _lockDelays,
                    _invalidations,
                    Hashes,
                    Metrics.Commands,
                    Logger<ServerStateMachine>(),
                    _journal
                ),
                Time = _seams.Time,
                Random = _seams.Random,
                Threads = _seams.Threads,
                Loggers = _seams.Loggers,
                Dialer = _seams.RaftDialer,
                Peers = _directory,
                Meters = _seams.Meters,
            }
        );

    private RequestForwarding CreateForwarding() =>
        new(_directory, _seams.Remote, Raft, _settings, Metrics.Requests, _seams.Time, _leaving);

    private FollowerReads CreateFollowerReads() =>
        new(Raft, _directory, _seams.Remote, _settings, Metrics.Queries, _seams.Time, Logger<FollowerReads>());

    private TokenResolver CreateTokenResolver()
    {
        var newTokens = new NewTokenWait(_store, _forwarding, _settings, _seams.Time);
        return new TokenResolver(
            _settings.Acl,
            new TokenSeams
            {
                NodeName = _settings.NodeName,
                Datacenter = _settings.Datacenter,
                State = new AclState(_store, Raft, newTokens, UnappliedAcls, _settings, _seams.Time),
                Servers = new PrimaryLink(_forwarding, _settings),
                ServersDatacenter = _settings.PrimaryDatacenter,
                AgentTokens = _seams.AgentTokens,
                Time = _seams.Time,
                Loggers = _seams.Loggers,
                Meters = _seams.Meters,
            }
        );
    }

    private BlockingQuery CreateQueries() =>
        new(_store, Raft, _settings, _seams.Time, NewRandom(), Logger<BlockingQuery>(), Metrics.Queries, _leaving);

    private AutopilotDuty CreateAutopilot() =>
        new(Raft, _local, _seams.Lan, _store, _progress, Metrics.Leadership, _seams.Time, Logger<AutopilotDuty>());

    private ILogger<T> Logger<T>() => _seams.Loggers.CreateLogger<T>();

    /// <summary>A generator for one part: Random is not thread-safe, and Raft uses that of the seams.</summary>
    private Random NewRandom() => new(_seams.Random.Next());
}
