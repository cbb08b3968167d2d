using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Model.PreparedQueries;

/// <summary>
/// Executes a query, or asks how a template is rendered (<c>PreparedQuery.Execute</c>, <c>PreparedQuery.Explain</c>).
/// </summary>
[WireRecord]
public sealed partial record PreparedQueryExecuteRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The query's ID, its name, or a name that a template matches.</summary>
    public string QueryIDOrName { get; init; } = "";

    /// <summary>The maximum number of instances, or 0 for all.</summary>
    public int Limit { get; init; }

    /// <summary>Whether to return mesh instances even if the query does not request them.</summary>
    public bool Connect { get; init; }

    /// <summary>The node to sort by, which takes precedence over the query's own, and the client's address.</summary>
    public QuerySource Source { get; init; } = QuerySource.Empty;

    /// <summary>The agent that the client asked.</summary>
    public QuerySource Agent { get; init; } = QuerySource.Empty;
}

/// <summary>
/// Asks another datacenter to execute a query that is defined here (<c>PreparedQuery.ExecuteRemote</c>).
/// </summary>
[WireRecord]
public sealed partial record PreparedQueryExecuteRemoteRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The query, rendered if it is a template.</summary>
    public PreparedQuery Query { get; init; } = PreparedQuery.Empty;

    /// <summary>The maximum number of instances, or 0 for all.</summary>
    public int Limit { get; init; }

    /// <summary>Whether to return mesh instances even if the query does not request them.</summary>
    public bool Connect { get; init; }
}

/// <summary>The result of executing a prepared query.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record PreparedQueryExecuteResponse : QueryMeta
{
    /// <summary>The service that was looked up.</summary>
    public string Service { get; init; } = "";

    /// <summary>The healthy instances that the query found.</summary>
    public IReadOnlyList<CheckServiceNode>? Nodes { get; init; }

    /// <inheritdoc cref="PreparedQuery.Dns"/>
    [FieldName("DNS")]
    public QueryDnsOptions Dns { get; init; } = QueryDnsOptions.Empty;

    /// <summary>The datacenter of the instances. The name is empty if the instances come from a cluster peer.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The name of the cluster peer, if the instances come from a peer.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>The number of other datacenters and peers that were queried.</summary>
    public int Failovers { get; init; }
}

/// <summary>A query as it is executed for a name.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record PreparedQueryExplainResponse : QueryMeta
{
    /// <summary>The matching query. In a template, the variables have been replaced by their values.</summary>
    public PreparedQuery Query { get; init; } = PreparedQuery.Empty;
}
