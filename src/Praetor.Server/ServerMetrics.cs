using System.Diagnostics.Metrics;
using Praetor.Consensus.Driver;
using Praetor.Gossip.Pool;
using Praetor.Server.Autopilot;
using Praetor.Server.Backups;
using Praetor.Server.CA;
using Praetor.Server.ChangeStreams;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.PeerStreams;
using Praetor.Server.Queries;
using Praetor.Server.RaftPeers;
using Praetor.Server.Requests;
using Praetor.Server.Verification;
using Praetor.State;

namespace Praetor.Server;

/// <summary>Holds the metrics of the server's components, and owns their meter.</summary>
internal sealed class ServerMetrics : IDisposable
{
    private readonly Meter _meter;
    private readonly string _datacenter;
    private readonly TimeProvider _time;

    /// <param name="meters">Null: nothing is reported.</param>
    /// <param name="datacenter">The server's datacenter.</param>
    /// <param name="time">For durations.</param>
    public ServerMetrics(IMeterFactory? meters, string datacenter, TimeProvider time)
    {
        const string Name = "praetor.server";
        (_meter, _datacenter, _time) = (meters?.Create(Name) ?? new Meter(Name), datacenter, time);
        Requests = new RequestMetrics(_meter, time);
        Methods = new MethodMetrics(_meter, time);
        Queries = new QueryMetrics(_meter, time);
        Lookups = new LookupMetrics(_meter);
        Commands = new CommandMetrics(_meter, datacenter, time);
        Leadership = new LeaderMetrics(_meter, time);
        Replication = new ReplicationMetrics(_meter, ("config-entries", "configuration entries"));
        FederationReplication = new ReplicationMetrics(_meter, ("federation-state", "federation states"));
        PolicyReplication = new ReplicationMetrics(_meter, ("acl-policies", "ACL policies"));
        RoleReplication = new ReplicationMetrics(_meter, ("acl-roles", "ACL roles"));
        TokenReplication = new ReplicationMetrics(_meter, ("acl-tokens", "ACL tokens"));
    }

    /// <summary>Measures RPCs, forwarding and rate limits.</summary>
    public RequestMetrics Requests { get; }

    /// <summary>Measures the handlers of individual RPC methods.</summary>
    public MethodMetrics Methods { get; }

    /// <summary>Measures reads of the state.</summary>
    public QueryMetrics Queries { get; }

    /// <summary>Counts the queries for services.</summary>
    public LookupMetrics Lookups { get; }

    /// <summary>Measures the application of Raft commands.</summary>
    public CommandMetrics Commands { get; }

    /// <summary>Measures the tasks that only a leader runs.</summary>
    public LeaderMetrics Leadership { get; }

    /// <summary>Reports the replication of config entries from the primary datacenter.</summary>
    public ReplicationMetrics Replication { get; }

    public ReplicationMetrics FederationReplication { get; }

    public ReplicationMetrics PolicyReplication { get; }

    public ReplicationMetrics RoleReplication { get; }

    public ReplicationMetrics TokenReplication { get; }

    public ChangeStreamMetrics CreateChangeStream(ChangeStreamHistory history) => new(_meter, history);

    /// <summary>
    /// Creates the log verifier's metrics on demand, so that they are absent while the verifier is disabled.
    /// </summary>
    public VerifierMetrics CreateVerifier() => new(_meter);

    /// <summary>Creates the gauges of the server's components.</summary>
    public void Observe(
        StateStore store,
        StateQuota quota,
        RaftNode raft,
        GossipPool lan,
        AutopilotDuty autopilot,
        CertificateAuthority ca
    )
    {
        ca.Observe(_meter);
        quota.Observe(_meter);
        _ = new StateMetrics(_meter, store, _datacenter);
        _ = new MemberMetrics(_meter, raft, lan, autopilot, _datacenter);
    }

    /// <summary>Reports the age of the last backup.</summary>
    public void ObserveBackups(StateStore store, ServerSettings settings) =>
        BackupMetrics.Observe(_meter, store, settings, _time);

    /// <summary>Reports the streams of peerings.</summary>
    public void Observe(StreamParts streams, RaftNode raft) => StreamMetrics.Observe(_meter, streams, raft);

    public void Dispose() => _meter.Dispose();
}
