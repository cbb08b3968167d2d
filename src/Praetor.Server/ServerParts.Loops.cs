using Praetor.Model.Operations;
using Praetor.Server.Acl.Replication;
using Praetor.Server.Acl.Resolution;
using Praetor.Server.Autopilot;
using Praetor.Server.Backups;
using Praetor.Server.Catalog;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Coordinates;
using Praetor.Server.Gateways;
using Praetor.Server.Gossip;
using Praetor.Server.Group;
using Praetor.Server.Journal;
using Praetor.Server.Kv;
using Praetor.Server.Leadership;
using Praetor.Server.Peerings;
using Praetor.Server.PeerStreams;
using Praetor.Server.Sessions;
using Praetor.Server.Snapshots;
using Praetor.Server.Verification;

namespace Praetor.Server;

// The server's loops.
internal sealed partial class ServerParts
{
    public StreamAcceptor PeerAcceptor => field ??= new(Streams);

    private StreamParts Streams =>
        field ??= new()
        {
            Store = _store,
            Proposals = _proposals,
            Statuses = _streamStatuses,
            Settings = _settings,
            Certificates = _seams.Certificates,
            Time = _seams.Time,
            Logger = Logger<StreamSession>(),
        };

    /// <summary>
    /// Creates the server's gauges. Call it only after Raft has started, because a metrics sink can read a gauge as
    /// soon as it exists.
    /// </summary>
    public void CreateGauges()
    {
        Metrics.Observe(_store, Quota, Raft, _seams.Lan, _autopilot, _ca);
        if (_settings.IsPeeringEnabled)
        {
            Metrics.Observe(Streams, Raft);
        }
    }

    public AclReplication CreateAclReplication()
    {
        var primary = new PrimaryLink(_forwarding, _settings);
        var rounds = new ReplicationRounds(_store, _proposals, primary, Tokens.AgentTokens, _settings);
        return new AclReplication(rounds, _settings, Metrics, _jitter, _seams.Time, Logger<AclReplication>());
    }

    public CoordinateLoop CreateCoordinateLoop() =>
        new(
            _coordinates,
            async (batch, cancellationToken) =>
                (await _proposals.ProposeListAsync(MessageType.CoordinateBatchUpdate, batch, cancellationToken)).Error,
            _settings,
            _seams.Time,
            Logger<CoordinateLoop>()
        );

    public GroupBootstrap CreateGroupBootstrap() =>
        new(Raft, _local, _seams.Lan, _seams.Remote, _settings, _seams.Time, Logger<GroupBootstrap>());

    public GroupLoop CreateGroupLoop()
    {
        var reconciler = new GroupReconciler(Raft, _local, _seams.Remote, _settings, Logger<GroupReconciler>());
        return new GroupLoop(_seams.Lan, reconciler, _autopilot, _settings, _seams.Time);
    }

    public ConfigEntryBootstrap CreateEntryBootstrap() =>
        new(_store, _proposals, _directory, _settings, Logger<ConfigEntryBootstrap>());

    /// <summary>
    /// Adds all tasks of the leader. Those with rounds have their first round of a term in this order.
    /// </summary>
    public LeaderLoop CreateLeaderLoop(
        ConfigEntryBootstrap entries,
        GroupLoop group,
        AclReplication aclReplication,
        SnapshotHandlers snapshots
    )
    {
        var (tasks, metrics) = (LeaderTasks, Metrics.Leadership);
        // First: its timers start with the term, whatever the others wait for.
        CreateSessionExpiry().AddTo(tasks);
        _acl.AddTo(tasks);
        new AutopilotDefaults(_store, _proposals, _settings, Logger<AutopilotDefaults>()).AddTo(tasks);
        new FeatureFlagWriter(
            _store,
            _proposals,
            _directory,
            _intentions,
            _settings,
            _seams.Ids,
            Logger<FeatureFlagWriter>()
        ).AddTo(tasks);
        _ca.AddTo(tasks, _jitter);
        entries.AddTo(tasks);
        new TombstoneReaper(_store, _proposals, _settings, metrics, Logger<TombstoneReaper>()).AddTo(tasks);
        // The last one with rounds: its first round can take many proposals, one after another.
        new MemberReconciler(_seams.Lan, _store, _proposals, _settings, metrics, Logger<MemberReconciler>()).AddTo(
            tasks
        );

        new LeaderAnnouncement(_seams.Lan, _settings, Logger<LeaderAnnouncement>()).AddTo(tasks);
        new JournalNotes(_proposals, _settings).AddTo(tasks);
        group.AddTo(tasks);
        aclReplication.AddTo(tasks);
        CreateEntryReplication().AddTo(tasks);
        AddFederationTasks(tasks);
        new ApiGatewayController(_store, _proposals, _settings, _seams.Time, Logger<ApiGatewayController>()).AddTo(
            tasks
        );
        new PeeringRemoval(_store, _proposals, _streamStatuses, _seams.Time, Logger<PeeringRemoval>()).AddTo(tasks);
        new LogVerifier(Raft, _store, _directory, _settings, _seams, new(Metrics.CreateVerifier)).AddTo(tasks);
        new LeaderBackups(snapshots, _proposals, _store, _settings, _seams, Logger<LeaderBackups>()).AddTo(tasks);
        AddPeerStreams(tasks);
        return new LeaderLoop(Raft, tasks, metrics, _seams.Time, Logger<LeaderLoop>());
    }

    private void AddPeerStreams(LeaderTasks tasks)
    {
        if (!_settings.IsPeeringEnabled)
        {
            return;
        }

        PeerAcceptor.AddTo(tasks);
        if (_seams.Peers is { } peers)
        {
            new StreamDialing(Streams, peers, _jitter).AddTo(tasks);
        }
    }

    private SessionExpiry CreateSessionExpiry() =>
        new(_store, _proposals, _renewals, _invalidations, _settings, Metrics.Leadership, Logger<SessionExpiry>());

    private EntryReplication CreateEntryReplication() =>
        new(
            _store,
            _proposals,
            _forwarding,
            _intentions,
            _directory,
            _settings,
            _seams.AgentTokens,
            Metrics.Replication,
            _jitter,
            _seams.Time,
            Logger<EntryReplication>()
        );
}
