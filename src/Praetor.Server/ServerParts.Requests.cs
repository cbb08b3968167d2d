using Praetor.Links.Snapshots;
using Praetor.Server.Acl;
using Praetor.Server.Acl.Login;
using Praetor.Server.Acl.Replication;
using Praetor.Server.Acl.Resolution;
using Praetor.Server.AgentCommands;
using Praetor.Server.AutoConfig;
using Praetor.Server.Catalog;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Coordinates;
using Praetor.Server.Dataplanes;
using Praetor.Server.Diagnosis;
using Praetor.Server.Gossip;
using Praetor.Server.Group;
using Praetor.Server.Intentions;
using Praetor.Server.Journal;
using Praetor.Server.Kv;
using Praetor.Server.Machines;
using Praetor.Server.Mesh;
using Praetor.Server.Peerings;
using Praetor.Server.PeerStreams;
using Praetor.Server.PreparedQueries;
using Praetor.Server.Requests;
using Praetor.Server.Sessions;
using Praetor.Server.Snapshots;
using Praetor.Server.Subscriptions;
using Praetor.Server.Transactions;
using Praetor.Server.Verification;

namespace Praetor.Server;

// The parts that answer requests.
internal sealed partial class ServerParts
{
    public RequestLimiter CreateLimiter()
    {
        var limiter = new RequestLimiter(Raft, Metrics.Requests, _seams.Time, Logger<RequestLimiter>());
        limiter.Apply(_settings.RequestLimits);
        return limiter;
    }

    public RequestPath CreateRequestPath(AclReplication aclReplication)
    {
        var methods = new MethodTable(Metrics.Methods);

        AddStoreMethods(methods);
        AddDiscoveryMethods(methods);
        AddClusterMethods(methods);
        AddPeeringMethods(methods);
        AddFederationMethods(methods);
        AddAclMethods(new AclMethodTable(methods, _settings), _callers);
        aclReplication.AddTo(methods);
        return new RequestPath(
            methods,
            _callers,
            Raft,
            _forwarding,
            FollowerReads,
            _settings,
            _seams.Time,
            _jitter,
            _leaving
        );
    }

    private void AddStoreMethods(MethodTable methods)
    {
        new KvHandlers(_proposals, _queries, _lockDelays, _settings.Acl).AddTo(methods);
        new JournalHandlers(_journal, _proposals, _queries, _settings, _seams.Time).AddTo(methods);
        new KeySearchHandler(_queries, _settings, _seams.Time).AddTo(methods);
        var serfHealth = new SerfHealthWait(_seams.Lan, _store, _seams.Time);
        new SessionHandlers(_proposals, _queries, _store, _renewals, serfHealth, _settings, _seams.Ids).AddTo(methods);
        new TxnHandlers(_proposals, _queries, _store, _recordLocks, _lockDelays, _settings).AddTo(methods);

        var entryTurns = new EntryTurns(_store, _proposals, _directory);
        new ConfigEntryHandlers(_proposals, _queries, _store, _forwarding, _intentions, entryTurns, _settings).AddTo(
            methods
        );
        new IntentionReadHandlers(_queries, _settings).AddTo(methods);
        new IntentionWriteHandler(
            _proposals,
            entryTurns,
            _forwarding,
            _intentions,
            _settings,
            _seams.Ids,
            _seams.Time
        ).AddTo(methods);
    }

    private void AddDiscoveryMethods(MethodTable methods)
    {
        new CatalogReadHandlers(_queries, _store, _directory, _settings, _seams.Servers, Metrics.Lookups).AddTo(
            methods
        );
        new CatalogWriteHandlers(_proposals, _store, _recordLocks).AddTo(methods);
        new HealthHandlers(_queries, _settings).AddTo(methods);
        new DumpHandlers(_queries).AddTo(methods);
        new SummaryHandler(_queries, _settings).AddTo(methods);
        new AgentCommandHandlers(
            _seams.Lan,
            _store,
            new JournalNotes(_proposals, _settings),
            _seams.Ids,
            _seams.Time
        ).AddTo(methods);
        new OverviewHandlers(_store, _seams.Time).AddTo(methods);
        new DiscoveryChainHandlers(_queries, _settings).AddTo(methods);
        new TopologyHandlers(_queries, _proposals, _settings).AddTo(methods);
        new ProxyReportHandlers(_seams.Lan, _store, Raft, _seams.Time).AddTo(methods);
        new ExportHandlers(_queries, _settings).AddTo(methods);
        _ca.AddTo(methods, _queries);
        new CoordinateHandlers(_coordinates, _proposals, _queries, _store, _seams.Servers).AddTo(methods);
        new PreparedQueryHandlers(_proposals, _queries, _store, _directory, _seams.Ids).AddTo(methods);
        var failover = new QueryFailover(
            _directory,
            _forwarding,
            _seams.Servers,
            _settings,
            _seams.Time,
            Logger<QueryFailover>()
        );
        new QueryExecutionHandlers(_queries, Tokens, new QueryLookup(_settings, NewRandom()), failover).AddTo(methods);
    }

    private void AddClusterMethods(MethodTable methods)
    {
        new StatusHandlers(Raft, _local, Quota).AddTo(methods);
        new AgentReportHandler(_store, Quota, Raft, _settings, _seams).AddTo(methods);
        new EventHandlers(_seams.Lan, Raft).AddTo(methods);
        new KeyringHandlers(_seams.Lan, _seams.Wan, _directory, _forwarding, _settings).AddTo(methods);
        new OperatorHandlers(Raft, _store, _proposals, _directory, _progress, _autopilot).AddTo(methods);
        new StateHashHandlers(Raft, _local, _proposals, Hashes, _directory, _seams.Remote, _seams.Time).AddTo(methods);
        var introTokens = IntroTokens is { Error: null } valid ? valid.Value : null;
        new AutoConfigHandlers(_ca.Leaves, _acl.Writer, introTokens, _store, _settings, _seams).AddTo(methods);
        new MachineHandlers(_acl.Writer, _store, _settings, _seams).AddTo(methods);
        LoadHandler.AddTo(methods, _seams.ReadLoad);
        new ReadersHandler(_seams.Reads, _settings).AddTo(methods);
        LogChecksums.AddTo(methods, Raft);
        DowngradeHandler.AddTo(methods, _queries);
        FollowerReads.AddTo(methods);
        new UsageHandlers(_queries, _directory, _forwarding, _settings).AddTo(methods);
    }

    private void AddPeeringMethods(MethodTable methods)
    {
        new PeeringReadHandlers(_queries, _streamStatuses, _settings).AddTo(methods);
        new PeeringWriteHandlers(_store, _proposals, _settings, _seams.Ids, _seams.Time).AddTo(methods);
        new PeeringTokenHandlers(_store, _proposals, _settings, _seams.Ids, Logger<PeeringTokenHandlers>()).AddTo(
            methods
        );
        new EstablishHandler(_store, _proposals, _streamStatuses, _settings, _seams).AddTo(methods);
    }

    private void AddAclMethods(AclMethodTable methods, CallerPermissions callers)
    {
        AuthorizeHandler.AddTo(methods);
        new TokenReadHandlers(_queries, _store, callers, _settings, _seams.Time).AddTo(methods);
        _acl.AddTo(methods, _queries, Raft);
        new AclLogin(_proposals, _store, _settings, _seams).AddTo(methods, _queries, _acl.Writer, Raft);
    }

    public ServiceSubscriptions CreateSubscriptions()
    {
        var feeds = new InstanceFeeds(_settings.MemoryBytes, _seams.Time);
        _store.ObserveInstances(feeds);
        return new ServiceSubscriptions(
            _store,
            feeds,
            new ListSubscriptions(_callers, _queries, _settings.MemoryBytes, _leaving),
            Tokens,
            CreateStateWait(),
            _forwarding,
            _seams.RemoteSubscriptions,
            _settings,
            _seams.Time,
            Logger<ServiceSubscriptions>(),
            _leaving
        );
    }

    public DataplaneCalls CreateDataplaneCalls(RequestLimiter limiter) =>
        new(
            _store,
            new ReadyServers(Raft, _directory, _settings, _seams.Time),
            Tokens,
            limiter,
            CreateStateWait(),
            _settings,
            _leaving
        );

    private StateWait CreateStateWait() => new(Raft, _settings, _seams.Time, _jitter);

    public SnapshotHandlers CreateSnapshotHandlers()
    {
        var remote = new RemoteSnapshots(
            _seams.SnapshotDialer,
            _seams.Remote,
            request =>
                _settings.IsOtherDatacenter(request.Datacenter)
                    ? _forwarding.ServersForSnapshot(request.Datacenter)
                    : _forwarding.LeaderForSnapshot(),
            _seams.Time
        );
        var notes = new JournalNotes(_proposals, _settings);
        return new SnapshotHandlers(Raft, Tokens, remote, notes, Quota, _settings, _seams.Time, RestoredAsync);

        Task RestoredAsync()
        {
            LeaderTasks.Wake();
            return new LeaderAnnouncement(_seams.Lan, _settings, Logger<LeaderAnnouncement>()).AnnounceRestoreAsync();
        }
    }
}
