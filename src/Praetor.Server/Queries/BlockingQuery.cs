using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;
using Praetor.Server.Probing;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Queries;

/// <summary>
/// Reads the state and returns the reply. It runs again each time something that it read has changed. An error ends the
/// wait at once, and becomes the response.
/// </summary>
/// <param name="view">One version of the state.</param>
/// <param name="watch">
/// Notes what the query reads, so that a change of it wakes the query; null if the query does not wait.
/// </param>
/// <param name="permissions">What the caller may read at this moment.</param>
internal delegate RpcResult<TReply> StateQuery<TReply>(StateView view, WatchSet? watch, Authorizer permissions);

/// <summary>
/// Serves reads, either at once or when the index exceeds the client's index. A blocking query watches only the keys
/// and prefixes that it has read, and ends when its client disconnects.
/// </summary>
/// <remarks>
/// 1. The consistency mode decides whether this server may respond, and what it must confirm first.
/// 2. The query runs on one version of the state, and records what it reads.
/// 3. If the index does not exceed the client's, the query waits for a watched change, a restore, the timeout, a
///    shutdown, a lasting fault of this server, or a disconnect. After a change, it continues with step 1.
/// 4. After a restore, a waiting query returns regardless of its index. The restored index may be far lower, and the
///    client would miss the change. A later query with an index from before the restore waits only briefly.
/// </remarks>
internal sealed partial class BlockingQuery(
    StateStore store,
    RaftNode raft,
    SelfProbe probe,
    ServerSettings settings,
    TimeProvider time,
    Random random,
    ILogger<BlockingQuery> logger,
    QueryMetrics metrics,
    CancellationToken stopping
)
{
    // This is not zero, because a client that ignores a lower index would retry in a tight loop.
    private static readonly TimeSpan OutdatedWaitMax = TimeSpan.FromSeconds(1);

    // Guards random: Random is not thread-safe.
    private readonly Lock _randomLock = new();

    /// <summary>Runs the query, and waits first if the options ask for a newer index.</summary>
    /// <param name="options">The consistency, the client's index and its wait time.</param>
    /// <param name="caller">The caller whose permissions apply.</param>
    /// <param name="query">Reads the state.</param>
    /// <param name="cancellationToken">Cancelled when the client disconnects.</param>
    public ValueTask<RpcResult<TReply>> RunAsync<TReply>(
        QueryOptions options,
        Caller caller,
        StateQuery<TReply> query,
        CancellationToken cancellationToken
    )
        where TReply : QueryMeta
    {
        metrics.RecordQuery();
        return options.MinQueryIndex > 0 ? WaitAndServeAsync(options, caller, query, cancellationToken)
            : caller.IsStateConfirmed ? new(Serve(options, caller.Permissions, query, null))
            : ServeAsync(options, caller, query, null, cancellationToken);
    }

    private async ValueTask<RpcResult<TReply>> WaitAndServeAsync<TReply>(
        QueryOptions options,
        Caller caller,
        StateQuery<TReply> query,
        CancellationToken cancellationToken
    )
        where TReply : QueryMeta
    {
        var began = time.GetTimestamp();
        using var deadline = new CancellationTokenSource(ChooseWait(options), time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(
            deadline.Token,
            stopping,
            probe.NextFault,
            cancellationToken
        );
        var wokenBy = "";
        var isRestored = false;
        metrics.Began();
        try
        {
            while (true)
            {
                using var watch = new WatchSet();
                var result = await ServeAsync(options, caller, query, watch, cancellationToken);
                if (result.Error?.Code == RpcErrorCode.NoLeader)
                {
                    return End(QueryEnd.Failed, result);
                }

                // An error from the query, for example for a deleted record, ends the wait like any other change.
                if (!result.TryGet(out var reply, out _) || reply.Index > options.MinQueryIndex || isRestored)
                {
                    // A query that did not wait is an ordinary read and is not logged.
                    return wokenBy.Length == 0 ? result : End(QueryEnd.Changed, result);
                }

                var isOutdated = reply.Index < options.MinQueryIndex && IsFromEarlierState(options);
                using var sooner = isOutdated ? new CancellationTokenSource(OutdatedWaitMax, time) : null;
                using var shortened = sooner?.Token.Register(deadline.Cancel);
                if (!await watch.WaitAsync(ended.Token))
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    // Read the reply again instead of keeping it, so that waiting queries hold no replies in memory.
                    var last = await ServeAsync(options, caller, query, null, cancellationToken);
                    return End(stopping.IsCancellationRequested ? QueryEnd.ServerStopping : QueryEnd.TimedOut, last);
                }

                wokenBy = watch.ChangedRange;
                isRestored |= watch.IsStoreReplaced;
            }
        }
        finally
        {
            metrics.Left();
        }

        RpcResult<T> End<T>(QueryEnd reason, RpcResult<T> result)
            where T : QueryMeta
        {
            metrics.Ended(reason);
            if (logger.IsEnabled(LogLevel.Debug))
            {
                var index = result.TryGet(out var reply, out _) ? reply.Index : 0;
                LogReturned(
                    logger,
                    caller.Method,
                    reason,
                    wokenBy,
                    time.GetElapsedTime(began),
                    options.MinQueryIndex,
                    index
                );
            }

            return result;
        }
    }

    /// <summary>
    /// Whether the client's higher index comes from a state that was replaced. A follower ignores
    /// <c>ReturnIfIndexIsLower</c>, because it may just lag behind the server that returned the index.
    /// </summary>
    private bool IsFromEarlierState(QueryOptions options) =>
        options.MinQueryIndex < store.ReplacedAt || (options.ReturnIfIndexIsLower && raft.ServesNewest);

    private ValueTask<RpcResult<TReply>> ServeAsync<TReply>(
        QueryOptions options,
        Caller caller,
        StateQuery<TReply> query,
        WatchSet? watch,
        CancellationToken cancellationToken
    )
        where TReply : QueryMeta =>
        options.RequireConsistent
            ? ServeConsistentAsync(options, caller, query, watch, cancellationToken)
            : new(Serve(options, caller.Permissions, query, watch));

    private async ValueTask<RpcResult<TReply>> ServeConsistentAsync<TReply>(
        QueryOptions options,
        Caller caller,
        StateQuery<TReply> query,
        WatchSet? watch,
        CancellationToken cancellationToken
    )
        where TReply : QueryMeta
    {
        ReadOutcome confirmed;
        using (metrics.Confirmation())
        {
            confirmed = await raft.ReadIndexAsync(cancellationToken);
        }

        return confirmed.IsConfirmed ? Serve(options, caller.Permissions, query, watch) : RpcError.NoLeader;
    }

    private RpcResult<TReply> Serve<TReply>(
        QueryOptions options,
        Authorizer permissions,
        StateQuery<TReply> query,
        WatchSet? watch
    )
        where TReply : QueryMeta
    {
        if (!(options.RequireConsistent || options.AllowStale || raft.ServesNewest))
        {
            return RpcError.NoLeader;
        }

        if (!query(store.View(), watch, permissions).TryGet(out var reply, out var error))
        {
            return error;
        }

        return (TReply)(
            reply with
            {
                // Never return index 0, because the client would then poll in a tight loop.
                Index = Math.Max(reply.Index, 1),
                // An anonymous client must not learn that ACLs have hidden some results.
                ResultsFilteredByAcls = reply.ResultsFilteredByAcls && !permissions.IsAnonymous,
                // A consistent read was confirmed by a leader, even if an election has begun since.
                KnownLeader = options.RequireConsistent || raft.KnowsLeader,
                LastContact = options.AllowStale ? GoDuration.From(raft.StateAge) : GoDuration.Zero,
                ConsistencyLevel = options.ConsistencyLevel,
            }
        );
    }

    private TimeSpan ChooseWait(QueryOptions options)
    {
        lock (_randomLock)
        {
            return WaitSettings.WithJitter(settings.QueryWaits.Limit(options.MaxQueryTime), random.NextDouble());
        }
    }

    [LoggerMessage(
        LogLevel.Debug,
        "Blocking query returned: method={Method} reason={Reason} changed={Changed} waited={Waited} min_index={MinIndex} index={Index}"
    )]
    private static partial void LogReturned(
        ILogger logger,
        string method,
        QueryEnd reason,
        string changed,
        TimeSpan waited,
        ulong minIndex,
        ulong index
    );
}
