using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Model.Summaries;

/// <summary>
/// Asks for the totals of the catalog, and for its services and nodes in the worst state
/// (<c>Praetor.CatalogSummary</c>).
/// </summary>
[WireRecord]
public sealed partial record CatalogSummaryRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>How many rows of services are wanted.</summary>
    public int Services { get; init; }

    /// <summary>How many rows of nodes are wanted.</summary>
    public int Nodes { get; init; }

    /// <summary>Selects the rows, see <see cref="CatalogSearch"/>. The totals do not depend on it.</summary>
    public string Search { get; init; } = "";
}

[WireRecord]
public sealed partial record IndexedCatalogSummary : QueryMeta
{
    public CatalogSummary Summary { get; init; } = CatalogSummary.Empty;
}

/// <summary>
/// The part of a datacenter's own catalog that the caller may read. Rows are ordered by health, worst first, then by
/// name.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record CatalogSummary
{
    /// <summary>
    /// The number of services in each state. A service with a failed instance is critical if no instance is left, and
    /// is otherwise a warning. Sidecar proxies are not counted.
    /// </summary>
    public StateCounts ServiceCounts { get; init; } = StateCounts.Empty;

    /// <summary>The number of service instances in each state. Sidecar proxies are not counted.</summary>
    public StateCounts InstanceCounts { get; init; } = StateCounts.Empty;

    /// <summary>The number of nodes in each state.</summary>
    public StateCounts NodeCounts { get; init; } = StateCounts.Empty;

    /// <summary>The services that match the search, starting with the least healthy.</summary>
    public IReadOnlyList<ServiceRow>? Services { get; init; }

    /// <summary>The nodes that match the search, starting with the least healthy.</summary>
    public IReadOnlyList<NodeRow>? Nodes { get; init; }
}

[WireRecord]
[JsonRecord]
public sealed partial record StateCounts
{
    /// <summary>How many are in the critical state.</summary>
    public int Critical { get; init; }

    /// <summary>How many are in the warning state.</summary>
    public int Warning { get; init; }

    /// <summary>How many are in maintenance mode.</summary>
    public int Maintenance { get; init; }

    /// <summary>How many are in the passing state.</summary>
    public int Passing { get; init; }
}

[WireRecord]
[JsonRecord]
public sealed partial record ServiceRow
{
    /// <summary>The name of the service.</summary>
    public string Name { get; init; } = "";

    /// <summary>The name of the service behind these instances if they are sidecar proxies; otherwise empty.</summary>
    public string SidecarOf { get; init; } = "";

    /// <summary>The number of the service's instances in each state.</summary>
    public StateCounts Instances { get; init; } = StateCounts.Empty;

    /// <summary>
    /// The check that explains the state of the least healthy instance, with up to 512 characters of output. There is
    /// no cause if all checks pass.
    /// </summary>
    public HealthCheck? Cause { get; init; }

    /// <summary>Up to 32 tags of the instances.</summary>
    public IReadOnlyList<string>? Tags { get; init; }

    /// <summary>The service kinds of the instances, for example <c>connect-proxy</c>.</summary>
    public IReadOnlyList<string>? Kinds { get; init; }

    /// <summary>Up to 32 values of the instances' <c>external-source</c> metadata.</summary>
    public IReadOnlyList<string>? Sources { get; init; }

    /// <summary>Up to 32 metadata pairs that all instances share, as <c>key=value</c>.</summary>
    public IReadOnlyList<string>? Meta { get; init; }
}

[WireRecord]
[JsonRecord]
public sealed partial record NodeRow
{
    /// <inheritdoc cref="Node.Name"/>
    public string Name { get; init; } = "";

    /// <inheritdoc cref="Node.Address"/>
    public string Address { get; init; } = "";

    /// <inheritdoc cref="Node.Meta"/>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>Whether an agent manages the node. An external node has no agent.</summary>
    public bool HasAgent { get; init; }

    /// <summary>
    /// The product and version of the node's agent, such as <c>praetor-1.0.0</c> or <c>consul-1.16.4</c>. It is empty
    /// if the node is not in the gossip pool. A change of the version does not end a blocking query.
    /// </summary>
    public string Version { get; init; } = "";

    /// <summary>The RPC port if the node is a server, and otherwise 0.</summary>
    public int ServerPort { get; init; }

    /// <summary>The number of the node's service instances in each state.</summary>
    public StateCounts Instances { get; init; } = StateCounts.Empty;

    /// <summary>The node check that explains the node's state. There is no cause if all node checks pass.</summary>
    public HealthCheck? Cause { get; init; }
}
