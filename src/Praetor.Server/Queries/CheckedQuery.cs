using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Queries;

/// <summary>
/// Reads whose right depends on the state: while a query waits, a record can appear whose name differs from the asked
/// one in case.
/// </summary>
internal static class CheckedQuery
{
    /// <summary>
    /// Like <see cref="BlockingQuery.RunAsync"/>, but each run first decides the caller's right, on the state that it
    /// then reads.
    /// </summary>
    /// <param name="denialOf">
    /// Why the caller may not read; null if it may. A denial ends the wait, and is the answer.
    /// </param>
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
