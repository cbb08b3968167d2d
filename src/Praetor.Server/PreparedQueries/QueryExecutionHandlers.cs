using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.PreparedQueries;

/// <summary>Executes prepared queries: <c>PreparedQuery.Execute</c>, <c>ExecuteRemote</c> and <c>Explain</c>.</summary>
internal sealed class QueryExecutionHandlers(
    BlockingQuery queries,
    TokenResolver tokens,
    QueryLookup lookup,
    QueryFailover failover
)
{
    public void AddTo(MethodTable table)
    {
        // Only the leader executes queries, because the failover depends on a server's view of other datacenters.
        table.Add(PreparedQueryMethods.Execute, ServedBy.Leader, ExecuteAsync);
        table.Add(PreparedQueryMethods.ExecuteRemote, ServedBy.UpToDateServer, ExecuteRemoteAsync);
        table.Add(PreparedQueryMethods.Explain, ServedBy.UpToDateServer, ExplainAsync);
    }

    private async ValueTask<RpcResult<PreparedQueryExecuteResponse>> ExecuteAsync(
        PreparedQueryExecuteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        // The read sets these variables, and confirms that this server may respond. The query's own token is resolved
        // afterwards, because that may need an RPC.
        StateView state = null!;
        RpcResult<PreparedQuery> named = default;
        var read = await ReadAsync<PreparedQueryExecuteResponse>(
            request,
            caller,
            (view, _, _) =>
            {
                (state, named) = (view, lookup.Find(view, request));
                return PreparedQueryExecuteResponse.Empty;
            },
            cancellationToken
        );
        if (
            !read.TryGet(out var meta, out var error)
            || !named.TryGet(out var query, out error)
            || !(await PermissionsForAsync(query, caller, cancellationToken)).TryGet(out var permissions, out error)
        )
        {
            return error;
        }

        var found = lookup.Sorts(state, query, request)
            ? lookup.NearestFirst(
                state,
                lookup.Execute(state, query, request.Connect, permissions, limit: 0),
                query,
                request
            )
            : lookup.Execute(state, query, request.Connect, permissions, request.Limit);
        var reply = Limited(found, request.Limit) with
        {
            Index = Math.Max(found.Index, meta.Index),
            KnownLeader = meta.KnownLeader,
            LastContact = meta.LastContact,
            ConsistencyLevel = meta.ConsistencyLevel,
            ResultsFilteredByAcls = found.ResultsFilteredByAcls && !caller.Permissions.IsAnonymous,
        };
        return reply.Nodes is { Count: > 0 } || query.Service.SamenessGroup.Length > 0
            ? reply
            : await failover.RunAsync(reply, query, request, caller.Token, ExecuteForPeer, cancellationToken);

        PreparedQueryExecuteResponse ExecuteForPeer(PreparedQuery imported) =>
            lookup.Execute(state, imported, request.Connect, permissions, request.Limit) with
            {
                Index = meta.Index,
            };
    }

    private async ValueTask<RpcResult<PreparedQueryExecuteResponse>> ExecuteRemoteAsync(
        PreparedQueryExecuteRemoteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        (await PermissionsForAsync(request.Query, caller, cancellationToken)).TryGet(
            out var permissions,
            out var rejection
        )
            ? await ReadAsync<PreparedQueryExecuteResponse>(
                request,
                caller,
                (view, _, _) => lookup.Execute(view, request.Query, request.Connect, permissions, request.Limit),
                cancellationToken
            )
            : rejection;

    private ValueTask<RpcResult<PreparedQueryExplainResponse>> ExplainAsync(
        PreparedQueryExecuteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<PreparedQueryExplainResponse>(
            request,
            caller,
            (view, _, permissions) =>
            {
                if (!lookup.Find(view, request).TryGet(out var query, out var error))
                {
                    return error;
                }

                return permissions.CanRead(query)
                    ? new PreparedQueryExplainResponse { Query = query.For(permissions) }
                    : RpcError.PermissionDenied;
            },
            cancellationToken
        );

    /// <summary>
    /// Reads the state once. A client that waits for a change must watch the service itself, as in Consul.
    /// </summary>
    private ValueTask<RpcResult<TReply>> ReadAsync<TReply>(
        QueryOptions request,
        Caller caller,
        StateQuery<TReply> query,
        CancellationToken cancellationToken
    )
        where TReply : QueryMeta =>
        queries.RunAsync(request with { MinQueryIndex = 0 }, caller, query, cancellationToken);

    /// <summary>A query that has its own token uses that token's permissions instead of the caller's.</summary>
    private ValueTask<RpcResult<Authorizer>> PermissionsForAsync(
        PreparedQuery query,
        Caller caller,
        CancellationToken cancellationToken
    ) => query.Token.Length > 0 ? tokens.ResolveAsync(query.Token, cancellationToken) : new(caller.Permissions);

    private static PreparedQueryExecuteResponse Limited(PreparedQueryExecuteResponse found, int limit) =>
        limit > 0 && found.Nodes?.Count > limit ? found with { Nodes = [.. found.Nodes.Take(limit)] } : found;
}
