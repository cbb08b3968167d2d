using Praetor.Model.Rpc;
using Praetor.Server.Acl;
using Praetor.Server.AgentCommands;
using Praetor.Server.AutoConfig;
using Praetor.Server.Autopilot;
using Praetor.Server.Backups;
using Praetor.Server.CA;
using Praetor.Server.Catalog;
using Praetor.Server.ChangeStreams;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Coordinates;
using Praetor.Server.Dataplanes;
using Praetor.Server.Diagnosis;
using Praetor.Server.ExternalChecks;
using Praetor.Server.Federation;
using Praetor.Server.Gateways;
using Praetor.Server.Gossip;
using Praetor.Server.Intentions;
using Praetor.Server.Journal;
using Praetor.Server.Kv;
using Praetor.Server.Leadership;
using Praetor.Server.Machines;
using Praetor.Server.Mesh;
using Praetor.Server.Peerings;
using Praetor.Server.PeerStreams;
using Praetor.Server.PreparedQueries;
using Praetor.Server.RaftPeers;
using Praetor.Server.Rotation;
using Praetor.Server.Sessions;
using Praetor.Server.Snapshots;
using Praetor.Server.Subscriptions;
using Praetor.Server.Transactions;
using Praetor.Server.Verification;
using Praetor.Server.Versions;

namespace Praetor.Server;

/// <summary>
/// The list of a server's features. Each feature directory has a class with one <c>AddTo</c> method, which registers
/// the feature's RPC methods, leader tasks and loops. The method returns what other features or
/// <see cref="PraetorServer"/> need.
/// </summary>
internal sealed class ServerFeatures
{
    private readonly ServerCore _core;
    private readonly CertificateAuthority _ca;
    private readonly AutopilotDuty _autopilot;
    private readonly StreamParts _peerStreams;

    public ServerFeatures(ServerCore core)
    {
        _core = core;
        var intentions = IntentionsFeature.AddTo(core);

        // These features have leader tasks with rounds, and the first rounds of a term run in this order. Sessions come
        // first, because their timers start with the term. The catalog comes last, because its first round can take
        // many proposals, one after another.
        SessionsFeature.AddTo(core);
        var tokens = AclFeature.AddTo(core);
        (_autopilot, var progress) = AutopilotFeature.AddTo(core);
        LeadershipFeature.AddTo(core, intentions);
        var versions = VersionsFeature.AddTo(core);
        _ca = CAFeature.AddTo(core);
        EntryBootstrap = ConfigEntriesFeature.AddTo(core, intentions);
        KvFeature.AddTo(core);
        CatalogFeature.AddTo(core);

        // The order of the other features does not matter.
        TransactionsFeature.AddTo(core);
        ExternalChecksFeature.AddTo(core);
        CoordinatesFeature.AddTo(core);
        var announcement = GossipFeature.AddTo(core);
        var journal = JournalFeature.AddTo(core);
        RaftPeersLoop = RaftPeersFeature.AddTo(core, _autopilot, progress, versions);
        Gateways = FederationFeature.AddTo(core);
        GatewaysFeature.AddTo(core);
        ProxyReports = MeshFeature.AddTo(core);
        PreparedQueriesFeature.AddTo(core);
        (_peerStreams, PeerAcceptor) = PeerStreamsFeature.AddTo(core);
        PeeringsFeature.AddTo(core, _peerStreams.Statuses);
        VerificationFeature.AddTo(core);
        Snapshots = SnapshotsFeature.AddTo(core, journal, announcement, versions);
        var backups = BackupsFeature.AddTo(core, Snapshots);
        AgentCommandsFeature.AddTo(core, journal);
        AutoConfigError = AutoConfigFeature.AddTo(core, _ca.Leaves, tokens);
        MachinesFeature.AddTo(core, tokens);
        RotationFeature.AddTo(core, _ca, ProxyReports);
        DiagnosisFeature.AddTo(core, ProxyReports, backups);
        Subscriptions = SubscriptionsFeature.AddTo(core);
        ChangeStreamFeature.AddTo(core);
        Dataplanes = DataplanesFeature.AddTo(core);
    }

    public ConfigEntryBootstrap EntryBootstrap { get; }

    public RaftPeersLoop RaftPeersLoop { get; }

    public GatewayLocator Gateways { get; }

    public ProxyReportHandlers ProxyReports { get; }

    public StreamAcceptor PeerAcceptor { get; }

    public SnapshotHandlers Snapshots { get; }

    /// <summary>Null unless the settings in <c>auto_config.authorization</c> are invalid.</summary>
    public RpcError? AutoConfigError { get; }

    public ServiceSubscriptions Subscriptions { get; }

    public DataplaneCalls Dataplanes { get; }

    /// <summary>
    /// Creates the server's gauges. Call it only after Raft has started, because a metrics sink can read a gauge as
    /// soon as it exists.
    /// </summary>
    public void CreateGauges()
    {
        _core.Metrics.Observe(_core.Store, _core.Quota, _core.Raft, _core.Seams.Lan, _autopilot, _ca);
        if (_core.Settings.IsPeeringEnabled)
        {
            _core.Metrics.Observe(_peerStreams, _core.Raft);
        }
    }
}
