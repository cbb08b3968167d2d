using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.PreparedQueries;

/// <summary>
/// Creates, changes or deletes a prepared query (<c>PreparedQuery.Apply</c>, log entry 7). The reply is its ID.
/// </summary>
[WireRecord]
public sealed partial record PreparedQueryRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>One of the constants of <see cref="PreparedQueryOp"/>.</summary>
    public string Op { get; init; } = "";

    /// <summary>The query, or only its ID to delete it.</summary>
    public PreparedQuery Query { get; init; } = PreparedQuery.Empty;
}

/// <summary>The operations on a prepared query.</summary>
public static class PreparedQueryOp
{
    public const string Create = "create";
    public const string Update = "update";
    public const string Delete = "delete";
}

/// <summary>Reads one definition (<c>PreparedQuery.Get</c>).</summary>
[WireRecord]
public sealed partial record PreparedQuerySpecificRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    public string QueryID { get; init; } = "";
}

/// <summary>The reply of <c>PreparedQuery.Get</c> and <c>PreparedQuery.List</c>.</summary>
[WireRecord]
public sealed partial record IndexedPreparedQueries : QueryMeta
{
    public IReadOnlyList<PreparedQuery>? Queries { get; init; }
}
