using Praetor.Acl.Authorizer;
using Praetor.Foundation.Filters;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Queries;

/// <summary>
/// A <see cref="StateQuery{TReply}"/> that applies the caller's filter. It removes what the caller may not read first: a filter that
/// ran on other records would tell what is in them.
/// </summary>
internal delegate TReply FilteredStateQuery<TRecord, TReply>(
    StateView view,
    WatchSet? watch,
    Authorizer rights,
    RecordFilter<TRecord> filter
)
    where TRecord : IFilterRecord<TRecord>;

/// <summary>Reads with a filter expression.</summary>
internal static class FilteredQuery
{
    /// <summary>Reads the filter once, refuses the request if it is not valid, and runs the query with it.</summary>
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
        if (options.Filter.Length > CostlyFilters.CheapMax)
        {
            return RunCostlyAsync(queries, options, caller, query, cancellationToken);
        }

        if (!RecordFilter.TryRead<TRecord>(options.Filter, cancellationToken, out var filter, out var error))
        {
            return ValueTask.FromResult<RpcResult<TReply>>(RpcError.Invalid(error.Message));
        }

        if (filter.IsCostly)
        {
            return RunCostlyAsync(queries, options, caller, query, cancellationToken);
        }

        return filter.MatchesAll
            ? queries.RunAsync(
                options,
                caller,
                (view, watch, rights) => query(view, watch, rights, filter),
                cancellationToken
            )
            : RunCheapAsync(queries, options, caller, query, filter, cancellationToken);
    }

    /// <summary>
    /// 1. The filter is checked. 2. The query waits, and confirms the leader, with a filter that costs nothing: the index does not depend on
    /// what matches. 3. The filter is read again and applied. So a turn never waits, and a waiting query holds only the text.
    /// </summary>
    private static async ValueTask<RpcResult<TReply>> RunCostlyAsync<TRecord, TReply>(
        BlockingQuery queries,
        QueryOptions options,
        Caller caller,
        FilteredStateQuery<TRecord, TReply> query,
        CancellationToken cancellationToken
    )
        where TRecord : IFilterRecord<TRecord>
        where TReply : QueryMeta
    {
        // 1.
        var checkedFilter = await InTurnAsync(static _ => ValueTask.FromResult(RpcResult.Of(true)));

        // 2.
        var error = checkedFilter.Error ?? (await RunAsync(options, caller, RecordFilter.None<TRecord>())).Error;

        // 3.
        return error
            ?? await InTurnAsync(async filter =>
            {
                var result = await RunAsync(
                    options with
                    {
                        MinQueryIndex = 0,
                    },
                    caller with
                    {
                        IsStateConfirmed = true,
                    },
                    filter
                );
                return filter.IsExhausted ? RpcError.Invalid(RecordFilter.TooMuchWork) : result;
            });

        ValueTask<RpcResult<TReply>> RunAsync(QueryOptions asked, Caller by, RecordFilter<TRecord> filter) =>
            queries.RunAsync(asked, by, (view, watch, rights) => query(view, watch, rights, filter), cancellationToken);

        ValueTask<RpcResult<T>> InTurnAsync<T>(Func<RecordFilter<TRecord>, ValueTask<RpcResult<T>>> use) =>
            CostlyFilters.RunAsync(
                (options as ServiceSpecificRequest)?.ServiceName ?? "",
                () =>
                    RecordFilter.TryRead<TRecord>(options.Filter, cancellationToken, out var filter, out var fault)
                        ? use(filter)
                        : ValueTask.FromResult<RpcResult<T>>(RpcError.Invalid(fault.Message)),
                cancellationToken
            );
    }

    /// <summary>
    /// Applies the filter without a turn, each time the query runs. One small budget lasts for the whole wait. If it does not suffice, the
    /// query waits on with a filter that does nothing, and is then answered as a costly one.
    /// </summary>
    private static async ValueTask<RpcResult<TReply>> RunCheapAsync<TRecord, TReply>(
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
        filter.LimitToCheap();
        await filter.YieldToConnectionAsync();
        var result = await queries.RunAsync(
            options,
            caller,
            (view, watch, rights) => query(view, watch, rights, filter),
            cancellationToken
        );
        return filter.IsExhausted && result.Error is null
            ? await RunCostlyAsync(queries, options with { MinQueryIndex = 0 }, caller, query, cancellationToken)
            : result;
    }
}
