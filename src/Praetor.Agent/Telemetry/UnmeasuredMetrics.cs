using System.Diagnostics.Metrics;

namespace Praetor.Agent.Telemetry;

/// <summary>
/// The metrics that every Consul agent lists for Prometheus, even if they are unused. Dashboards and alerts refer to
/// them, so this agent also lists those that it does not measure, with counters at 0 and gauges at NaN.
/// </summary>
internal static class UnmeasuredMetrics
{
    private const string Description =
        "Not measured, because this agent lacks the feature or does not use it in its role";

    private static readonly string[] Gauges =
    [
        "agent.tls.cert.expiry",
        "grpc.client.connections",
        "grpc.server.connections",
        "grpc.server.streams",
        "leader.replication.acl-policies.index",
        "leader.replication.acl-policies.status",
        "leader.replication.acl-roles.index",
        "leader.replication.acl-roles.status",
        "leader.replication.acl-tokens.index",
        "leader.replication.acl-tokens.status",
        "leader.replication.config-entries.index",
        "leader.replication.config-entries.status",
        "leader.replication.federation-state.index",
        "leader.replication.federation-state.status",
        "leader.replication.namespaces.index",
        "leader.replication.namespaces.status",
        "leaf-certs.entries_count",
        "members.clients",
        "members.servers",
        "mesh.active-root-ca.expiry",
        "mesh.active-signing-ca.expiry",
        "peering.exported_services",
        "peering.healthy",
        "raft.applied_index",
        "raft.fsm.lastRestoreDuration",
        "raft.last_index",
        "raft.leader.oldestLogAge",
        "rpc.queries_blocking",
        "server.isLeader",
        "session_ttl.active",
        "state.billable_service_instances",
        "state.config_entries",
        "state.connect_instances",
        "state.kv_entries",
        "state.nodes",
        "state.peerings",
        "state.service_instances",
        "state.services",
        "version",
    ];

    private static readonly string[] Counters =
    [
        "cache.bypass",
        "cache.connect_ca_root.fetch_success",
        "cache.connect_ca_root.hit",
        "cache.connect_ca_root.miss_block",
        "cache.connect_ca_root.miss_new",
        "catalog.connect.not-found",
        "catalog.connect.query",
        "catalog.connect.query-tag",
        "catalog.connect.query-tags",
        "catalog.service.not-found",
        "catalog.service.query",
        "catalog.service.query-tag",
        "catalog.service.query-tags",
        // Consul also counts these errors under client.rpc.error, like the errors of other requests.
        "client.api.error.catalog_service_nodes",
        "client.rpc",
        "client.rpc.exceeded",
        "client.rpc.failed",
        "grpc.client.connection.count",
        "grpc.client.request.count",
        "grpc.server.connection.count",
        "grpc.server.request.count",
        "grpc.server.stream.count",
        "raft.apply",
        "raft.state.candidate",
        "raft.state.leader",
        "rpc.accept_conn",
        "rpc.cross-dc",
        "rpc.query",
        "rpc.raft_handoff",
        "rpc.rate_limit.exceeded",
        "rpc.rate_limit.log_dropped",
        "rpc.request",
        "rpc.request_error",
    ];

    private static readonly string[] Samples =
    [
        "acl.policy.delete",
        "acl.policy.upsert",
        "acl.role.delete",
        "acl.role.upsert",
        "acl.token.clone",
        "acl.token.delete",
        "acl.token.upsert",
        "catalog.deregister",
        "catalog.register",
        "federation_state.apply",
        "federation_state.get",
        "federation_state.list",
        "federation_state.list_mesh_gateways",
        "fsm.acl",
        "fsm.acl.authmethod",
        "fsm.acl.bindingrule",
        "fsm.acl.policy",
        "fsm.acl.token",
        "fsm.autopilot",
        "fsm.ca",
        "fsm.ca.leaf",
        "fsm.coordinate.batch-update",
        "fsm.deregister",
        "fsm.intention",
        "fsm.kvs",
        "fsm.peering",
        "fsm.persist",
        "fsm.prepared-query",
        "fsm.register",
        "fsm.session",
        "fsm.system_metadata",
        "fsm.tombstone",
        "fsm.txn",
        "intention.apply",
        "kvs.apply",
        "leader.barrier",
        "leader.reapTombstones",
        "leader.reconcile",
        "leader.reconcileMember",
        "prepared-query.apply",
        "prepared-query.execute",
        "prepared-query.execute_remote",
        "prepared-query.explain",
        "raft.commitTime",
        "raft.leader.lastContact",
        "raft.rpc.installSnapshot",
        "raft.snapshot.persist",
        "rpc.consistentRead",
        "session.apply",
        "session.renew",
        "session_ttl.invalidate",
        "txn.apply",
        "txn.read",
    ];

    /// <summary>Creates a placeholder instrument for each metric that has no instrument.</summary>
    /// <param name="isMeasured">Whether a part of this agent has an instrument of the name.</param>
    public static void Declare(Meter meter, Func<string, bool> isMeasured)
    {
        foreach (var name in Missing(Gauges))
        {
            meter.CreateGauge<double>(name, unit: null, Description);
        }

        foreach (var name in Missing(Counters))
        {
            meter.CreateCounter<long>(name, unit: null, Description);
        }

        foreach (var name in Missing(Samples))
        {
            meter.CreateHistogram<double>(name, "s", Description);
        }

        IEnumerable<string> Missing(string[] names) => names.Where(name => !isMeasured(name));
    }
}
