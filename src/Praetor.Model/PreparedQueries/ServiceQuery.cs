using Praetor.Foundation.Wire;

namespace Praetor.Model.PreparedQueries;

/// <summary>
/// Which instances of a service a prepared query finds, in which order, and where it looks if there are none.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record ServiceQuery
{
    /// <summary>The name of the service to look up. This field is required.</summary>
    public string Service { get; init; } = "";

    /// <summary>
    /// The name of a sameness group. The result comes from the first member that has a healthy instance.
    /// </summary>
    public string SamenessGroup { get; init; } = "";

    /// <summary>Defines where the query looks if the local datacenter has no healthy instance.</summary>
    public QueryFailoverOptions Failover { get; init; } = QueryFailoverOptions.Empty;

    /// <summary>
    /// Whether instances in the <c>warning</c> state are omitted. Critical instances are always omitted.
    /// </summary>
    public bool OnlyPassing { get; init; }

    /// <summary>The IDs of checks whose state the query ignores.</summary>
    [JsonField(GoType = "[]types.CheckID")]
    public IReadOnlyList<string>? IgnoreCheckIDs { get; init; }

    /// <summary>
    /// Sorts the instances by round-trip time from this node. <c>_agent</c> means the agent's node, and <c>_ip</c>
    /// means the node with the client's address. The default is a random order.
    /// </summary>
    public string Near { get; init; } = "";

    /// <summary>The tags that an instance must have. A tag that starts with <c>!</c> must be absent.</summary>
    public IReadOnlyList<string>? Tags { get; init; }

    /// <summary>Metadata that the node must have.</summary>
    public IReadOnlyDictionary<string, string>? NodeMeta { get; init; }

    /// <summary>Metadata that the instance must have.</summary>
    public IReadOnlyDictionary<string, string>? ServiceMeta { get; init; }

    /// <summary>Whether the query returns the service's sidecar proxies and mesh-native instances.</summary>
    public bool Connect { get; init; }

    /// <summary>The cluster peer from which the service is imported. The default is the local cluster.</summary>
    public string Peer { get; init; } = "";
}

/// <summary>Where a query looks if there are no healthy instances in its own datacenter.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record QueryFailoverOptions
{
    /// <summary>The number of nearest datacenters that are queried before those in <c>Datacenters</c>.</summary>
    public int NearestN { get; init; }

    /// <summary>The datacenters to query, in order of preference.</summary>
    public IReadOnlyList<string>? Datacenters { get; init; }

    /// <summary>
    /// The datacenters and cluster peers to query, in order of preference. You cannot also set <c>NearestN</c> or
    /// <c>Datacenters</c>.
    /// </summary>
    public IReadOnlyList<QueryFailoverTarget>? Targets { get; init; }
}

/// <summary>A datacenter or a peered cluster.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record QueryFailoverTarget
{
    /// <summary>The name of a cluster peer. Set either <c>Peer</c> or <c>Datacenter</c>.</summary>
    public string Peer { get; init; } = "";

    /// <summary>The name of a datacenter.</summary>
    public string Datacenter { get; init; } = "";
}
