namespace Praetor.Http.Exchanges;

/// <summary>
/// Finds a namespace or an admin partition in a request. Consul's free edition rejects both on most endpoints, so that
/// a client does not read or change the data of the default namespace by mistake. The other endpoints ignore them, and
/// clients depend on that. For example, consul-k8s lists the nodes with <c>ns=*</c>.
/// </summary>
internal static class EnterpriseInput
{
    /// <summary>
    /// The error for a namespace or partition that the endpoint rejects; null if the request has none.
    /// </summary>
    /// <param name="exchange">The request, with its query parsed.</param>
    /// <param name="pattern">The pattern of the request's route.</param>
    public static string? Find(ApiExchange exchange, string pattern)
    {
        var isIgnored = IgnoresBoth(exchange.Method, pattern);
        if (isIgnored && !ChangesRecordOfNamespace(exchange.Method, pattern))
        {
            return null;
        }

        var ofNamespace = Find(exchange, "ns", "X-Consul-Namespace", "Namespaces", allowsDefault: isIgnored);
        var ofPartition = Find(exchange, "partition", "X-Consul-Partition", "Partitions", allowsDefault: isIgnored);
        return IgnoresOnlyNamespace(pattern) ? ofPartition : ofNamespace ?? ofPartition;
    }

    /// <summary>
    /// These endpoints were observed on Consul 1.16.4. The list also has the endpoints that were not tried and that act
    /// on a whole agent or cluster, such as snapshots and reloads.
    /// </summary>
    internal static bool IgnoresBoth(string method, string pattern) =>
        pattern switch
        {
            "/v1/config/" => method == "DELETE",
            "/v1/connect/intentions/" => method is "GET" or "DELETE",
            "/v1/acl/bootstrap"
            or "/v1/acl/logout"
            or "/v1/acl/replication"
            or "/v1/acl/token/self"
            or "/v1/agent/check/update/"
            or "/v1/agent/connect/ca/roots"
            or "/v1/agent/host"
            or "/v1/agent/leave"
            or "/v1/agent/maintenance"
            or "/v1/agent/metrics"
            or "/v1/agent/metrics/stream"
            or "/v1/agent/monitor"
            or "/v1/agent/reload"
            or "/v1/agent/self"
            or "/v1/agent/service/maintenance/"
            or "/v1/agent/token/"
            or "/v1/agent/version"
            or "/v1/catalog/datacenters"
            or "/v1/config"
            or "/v1/connect/ca/configuration"
            or "/v1/connect/ca/roots"
            or "/v1/coordinate/datacenters"
            or "/v1/event/fire/"
            or "/v1/event/list"
            or "/v1/internal/acl/authorize"
            or "/v1/internal/federation-state/"
            or "/v1/internal/federation-states"
            or "/v1/internal/federation-states/mesh-gateways"
            or "/v1/internal/ui/catalog-overview"
            or "/v1/internal/ui/metrics-proxy/"
            or "/v1/operator/autopilot/configuration"
            or "/v1/operator/autopilot/health"
            or "/v1/operator/autopilot/state"
            or "/v1/operator/keyring"
            or "/v1/operator/raft/configuration"
            or "/v1/operator/raft/peer"
            or "/v1/operator/raft/transfer-leader"
            or "/v1/peering/establish"
            or "/v1/query"
            or "/v1/query/"
            or "/v1/snapshot"
            or "/v1/status/leader"
            or "/v1/status/peers"
            or "/v1/txn" => true,
            _ => pattern.StartsWith("/debug/", StringComparison.Ordinal),
        };

    /// <summary>Nodes, gossip members and peerings belong to a partition, but not to a namespace.</summary>
    internal static bool IgnoresOnlyNamespace(string pattern) =>
        pattern
            is "/v1/agent/force-leave/"
                or "/v1/agent/join/"
                or "/v1/agent/members"
                or "/v1/catalog/nodes"
                or "/v1/coordinate/node/"
                or "/v1/coordinate/nodes"
                or "/v1/peering/"
                or "/v1/peering/token"
                or "/v1/peerings";

    /// <summary>
    /// Whether the name of a namespace or partition selects other records than those that Praetor has.
    /// </summary>
    public static bool IsForeign(string? name) =>
        !string.IsNullOrEmpty(name) && !name.Equals("default", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Consul ignores the namespace of these writes, and changes the record of the default namespace instead. Clients
    /// may therefore send <c>default</c>, but no other name.
    /// </summary>
    private static bool ChangesRecordOfNamespace(string method, string pattern) =>
        method != "GET"
        && pattern
            is "/v1/config"
                or "/v1/config/"
                or "/v1/connect/intentions/"
                or "/v1/txn"
                or "/v1/agent/check/update/"
                or "/v1/agent/service/maintenance/";

    private static string? Find(
        ApiExchange exchange,
        string parameter,
        string header,
        string feature,
        bool allowsDefault
    )
    {
        if (IsRejected(exchange.Query.Get(parameter)))
        {
            return $"Invalid query parameter: \"{parameter}\" - {feature} are a Consul Enterprise feature";
        }

        return exchange.RequestHeaders[header] is [var first, ..] && IsRejected(first)
            ? $"Invalid header: \"{header}\" - {feature} are a Consul Enterprise feature"
            : null;

        bool IsRejected(string? name) => allowsDefault ? IsForeign(name) : !string.IsNullOrEmpty(name);
    }
}
