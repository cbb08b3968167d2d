using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Model.Summaries;

/// <summary>Asks for the totals of the catalog, and for its services and nodes in the worst state (<c>Praetor.CatalogSummary</c>).</summary>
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

/// <summary>The part of a datacenter's own catalog that the caller may read. Rows are ordered by damage, then by name.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record CatalogSummary
{
    public StateCounts ServiceCounts { get; init; } = StateCounts.Empty;

    public StateCounts InstanceCounts { get; init; } = StateCounts.Empty;

    public StateCounts NodeCounts { get; init; } = StateCounts.Empty;

    public IReadOnlyList<ServiceRow>? Services { get; init; }

    public IReadOnlyList<NodeRow>? Nodes { get; init; }

    /// <summary>The <c>bootstrap_expect</c> of the server that answers; 0 without <c>operator:read</c>.</summary>
    public int ServersExpected { get; init; }
}

[WireRecord]
[JsonRecord]
public sealed partial record StateCounts
{
    public int Critical { get; init; }

    public int Warning { get; init; }

    public int Maintenance { get; init; }

    public int Passing { get; init; }
}

[WireRecord]
[JsonRecord]
public sealed partial record ServiceRow
{
    public string Name { get; init; } = "";

    public StateCounts Instances { get; init; } = StateCounts.Empty;

    /// <summary>The check that explains the state of the worst instance; null if all pass.</summary>
    public HealthCheck? Cause { get; init; }

    public IReadOnlyList<string>? Tags { get; init; }

    public IReadOnlyList<string>? Kinds { get; init; }

    /// <summary>The values of the metadata <c>external-source</c>.</summary>
    public IReadOnlyList<string>? Sources { get; init; }

    /// <summary>The metadata that all instances have in common, as <c>key=value</c>.</summary>
    public IReadOnlyList<string>? Meta { get; init; }
}

[WireRecord]
[JsonRecord]
public sealed partial record NodeRow
{
    public string Name { get; init; } = "";

    public string Address { get; init; } = "";

    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    public bool HasAgent { get; init; }

    /// <summary>0 unless the node is a server.</summary>
    public int ServerPort { get; init; }

    public StateCounts Instances { get; init; } = StateCounts.Empty;

    /// <summary>The check of the node itself that explains its state; null if all pass.</summary>
    public HealthCheck? Cause { get; init; }
}
