using Praetor.Model.Rpc;

namespace Praetor.Model.PreparedQueries;

/// <summary>The methods for prepared queries: <c>PreparedQuery.*</c>.</summary>
public static class PreparedQueryMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Creates, changes or deletes a prepared query, and returns its ID.</summary>
    public static readonly RpcMethod<PreparedQueryRequest, string> Apply = Family.Add<PreparedQueryRequest, string>(
        "PreparedQuery.Apply",
        MethodTraits.Write,
        WireCodecs.Text
    );

    /// <summary>The definition of a prepared query.</summary>
    public static readonly RpcMethod<PreparedQuerySpecificRequest, IndexedPreparedQueries> Get = Family.Add<
        PreparedQuerySpecificRequest,
        IndexedPreparedQueries
    >("PreparedQuery.Get", MethodTraits.Read);

    /// <summary>The definitions of all prepared queries.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedPreparedQueries> List = Family.Add<
        DCSpecificRequest,
        IndexedPreparedQueries
    >("PreparedQuery.List", MethodTraits.Read);

    /// <summary>Executes a prepared query, in other datacenters too if it finds nothing here.</summary>
    public static readonly RpcMethod<PreparedQueryExecuteRequest, PreparedQueryExecuteResponse> Execute = Family.Add<
        PreparedQueryExecuteRequest,
        PreparedQueryExecuteResponse
    >("PreparedQuery.Execute", MethodTraits.Read);

    /// <summary>Executes a prepared query of another datacenter in this one only.</summary>
    public static readonly RpcMethod<PreparedQueryExecuteRemoteRequest, PreparedQueryExecuteResponse> ExecuteRemote =
        Family.Add<PreparedQueryExecuteRemoteRequest, PreparedQueryExecuteResponse>(
            "PreparedQuery.ExecuteRemote",
            MethodTraits.Read
        );

    /// <summary>A prepared query as it would be executed for a name.</summary>
    public static readonly RpcMethod<PreparedQueryExecuteRequest, PreparedQueryExplainResponse> Explain = Family.Add<
        PreparedQueryExecuteRequest,
        PreparedQueryExplainResponse
    >("PreparedQuery.Explain", MethodTraits.Read);
}
