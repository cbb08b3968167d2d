using Praetor.Acl.Authorizer;
using Praetor.Foundation.Filters;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Queries;

/// <summary>
/// A <see cref="StateQuery{TReply}"/> that applies the caller's filter. It must apply ACLs first, because a filter that
/// ran on hidden records could reveal their content.
/// </summary>
internal delegate RpcResult<TReply> FilteredStateQuery<TRecord, TReply>(
    StateView view,
    WatchSet? watch,
    Authorizer permissions,
    RecordFilter<TRecord> filter
)
    where TRecord : IFilterRecord<TRecord>;

/// <summary>Reads with a filter expression.</summary>
internal static class FilteredQuery
{
    /// <summary>Parses the filter once, and runs the query with it. Rejects an invalid filter.</summary>
    public static ValueTask<RpcResult<TReply>> RunFilteredAsync<TRecord, TReply>(
        this BlockingQuery queries,
        QueryOptions options,
        Caller caller,
        FilteredStateQuery<TRecord, TReply> query,
        CancellationToken cancellationToken
    )
        where TRecord : IFilterRecord<TRecord>
        where TReply : QueryMeta
    {
        if (!RecordFilter.TryRead<TRecord>(options.Filter, cancellationToken, out var filter, out var error))
        {
            return ValueTask.FromResult<RpcResult<TReply>>(RpcError.Invalid(error.Message));
        }

        return filter.MatchesAll
            ? queries.RunAsync<TReply>(
                options,
                caller,
                (view, watch, permissions) => query(view, watch, permissions, filter),
                cancellationToken
            )
            : RunWithFilterAsync(queries, options, caller, query, filter, cancellationToken);
    }

    private static async ValueTask<RpcResult<TReply>> RunWithFilterAsync<TRecord, TReply>(
        BlockingQuery queries,
        QueryOptions options,
        Caller caller,
        FilteredStateQuery<TRecord, TReply> query,
        RecordFilter<TRecord> filter,
        CancellationToken cancellationToken
    )
        where TRecord : IFilterRecord<TRecord>
        where TReply : QueryMeta
    {
        await filter.YieldToConnectionAsync();
        var result = await queries.RunAsync<TReply>(
            options,
            caller,
            (view, watch, permissions) =>
            {
                filter.ResetBudget();
                return query(view, watch, permissions, filter);
            },
            cancellationToken
        );
        return filter.IsExhausted && result.Error?.Code != RpcErrorCode.NoLeader
            ? RpcError.Invalid(RecordFilter.TooMuchWork)
            : result;
    }
}
