using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Queries;

/// <summary>
/// Runs reads whose ACL check depends on the state. For example, while a query blocks, a record can appear whose name
/// differs from the requested name only in case.
/// </summary>
internal static class CheckedQuery
{
    /// <summary>
    /// Like <see cref="BlockingQuery.RunAsync"/>, but each run first checks the permissions on the state that it then
    /// reads.
    /// </summary>
    /// <param name="denialOf">Returns the denial, or null. A denial ends the wait, and becomes the response.</param>
    public static ValueTask<RpcResult<TReply>> RunCheckedAsync<TReply>(
        this BlockingQuery queries,
        QueryOptions options,
        Caller caller,
        Func<StateView, RpcError?> denialOf,
        StateQuery<TReply> query,
        CancellationToken cancellationToken
    )
        where TReply : QueryMeta =>
        queries.RunAsync<TReply>(
            options,
            caller,
            (view, watch, permissions) => denialOf(view) ?? query(view, watch, permissions),
            cancellationToken
        );
}
