using Microsoft.Extensions.Logging;
using Praetor.Foundation;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Queries;

/// <summary>Executes the query of a node once, with the token of a scope and the index of the last result.</summary>
internal delegate ValueTask<RpcResult<QueryResult>> FetchQuery(
    GraphNode query,
    Scope queryScope,
    ulong index,
    CancellationToken cancellationToken
);

/// <summary>Runs the queries of a <see cref="RenderGraph"/>, and decides what an error means for the proxies.</summary>
internal sealed partial class QueryRunner(FetchQuery fetch, TimeProvider time, Jitter jitter, ILogger logger)
{
    // Limits how many streams one query wakes per second. For example, if 5,000 proxies call a flapping instance, they
    // get two updates per second, which leaves the server time for other work.
    private const double WakesPerSecond = 10_000;
    private const double ResponsesPerSecondMax = 50;
    private const int BurstMax = 4;

    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(15));

    // Far more than a round trip between continents, and far less than the 15 s that Envoy waits for a resource.
    private static readonly TimeSpan SlowAfter = TimeSpan.FromSeconds(3);

    /// <summary>Repeats a node's query and publishes the results. Implements <see cref="FollowQuery"/>.</summary>
    public async Task FollowAsync(RenderGraph graph, GraphNode node, CancellationToken cancellationToken)
    {
        var (key, query, first) = (node.Key!, (IQuery)node.Key!, node.State!); // A query node has a key and a state.
        var woken = 0;
        var tokens = new QueryTokens(graph, node, FetchOnceAsync);
        using var slow = query.MayBeSlow
            ? time.CreateTimer(
                _ => graph.Publish(node, first, first with { IsWaiting = false, IsPartial = true }),
                state: null,
                SlowAfter,
                Timeout.InfiniteTimeSpan
            )
            : null;
        var follower = new QueryFollower(Retries, jitter, time)
        {
            RetryDue = () => tokens.NextQueryScope,
            Rate = () => new QueryRate(Math.Min(ResponsesPerSecondMax, WakesPerSecond / Math.Max(woken, 1)), BurstMax),
        };
        await follower.RunAsync(FetchAsync, cancellationToken);

        async ValueTask<RpcResult<ulong>> FetchAsync(ulong index, CancellationToken ended)
        {
            var result = await tokens.FetchAsync(index, ended);
            if (!result.TryGet(out var queryResult, out var error))
            {
                Publish(before => StateAfter(error, before, key) with { IsInvalid = error.Kind == RpcErrorKind.Other });
                return error;
            }

            if (node.State?.Value is { } old && query.ChooseDelay(old, queryResult.Value) is { Ticks: > 0 } delay)
            {
                await Task.Delay(delay, time, ended);
            }

            Publish(_ => ToState(queryResult, key));
            return queryResult.Index;
        }

        void Publish(Func<NodeState, NodeState> change)
        {
            // The timer may concurrently replace the first state, but never a later state.
            var before = node.State!; // A query node always has a state.
            woken = graph.Publish(node, before, change(before));
            if (ReferenceEquals(before, first) && node.State is { } present)
            {
                graph.Publish(node, present, change(present));
            }
        }
    }

    private async ValueTask<RpcResult<QueryResult>> FetchOnceAsync(
        GraphNode query,
        Scope queryScope,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await fetch(query, queryScope, index, cancellationToken);
        }
        catch (Exception unexpected)
            when (unexpected is not InvariantException && !cancellationToken.IsCancellationRequested)
        {
            // Turn the exception into an error, so that the query is retried and its proxies do not wait forever.
            LogBug(logger, query.Key!.Subject, unexpected); // Only a top node has no key.
            return RpcError.Invalid("unexpected exception; see the agent's log");
        }
    }

    private static NodeState ToState(QueryResult queryResult, NodeKey key) =>
        new()
        {
            Value = queryResult.Value,
            Notes = queryResult.IsFiltered
                ?
                [
                    NodeState.Shorten(
                        $"{key.Subject}: some results are omitted, because the ACL token may not read them"
                    ),
                ]
                : [],
        };

    /// <summary>
    /// After an error, the last result stays. If there is none and the servers are unavailable, proxies wait, because a
    /// proxy that has reconnected would otherwise lose its resources. If the servers reject the query, proxies continue
    /// without it, so that one upstream cannot block a proxy's whole configuration.
    /// </summary>
    private static NodeState StateAfter(RpcError error, NodeState before, NodeKey key)
    {
        var failed = before.Failed(key, error.Text);
        if (before.Value is not null)
        {
            return failed;
        }

        return error.Kind switch
        {
            RpcErrorKind.PermissionDenied => failed with { IsPartial = false },
            RpcErrorKind.Other or RpcErrorKind.NotFound => failed,
            _ => failed with { IsWaiting = !((IQuery)key).MayBeSlow },
        };
    }

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception in a query for proxies; this is a bug, please report it: query={Query}"
    )]
    private static partial void LogBug(ILogger logger, string query, Exception unexpected);
}
