using Microsoft.Extensions.Logging;
using Praetor.Foundation;
using Praetor.Foundation.Loops;
using Praetor.Links;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Snapshots;

/// <summary>Asks the query of a node once, with the token of a scope and the index of its last answer.</summary>
internal delegate ValueTask<RpcResult<Answer>> AskQuery(
    FactNode query,
    Scope asker,
    ulong index,
    CancellationToken cancellationToken
);

/// <summary>Follows the queries of a <see cref="FactGraph"/>, and decides what an error means for the proxies.</summary>
internal sealed partial class QueryRunner(AskQuery ask, TimeProvider time, Jitter jitter, ILogger logger)
{
    // A flapping instance that 5,000 proxies call reaches them twice a second, which leaves the server time for other work.
    private const double WakesPerSecond = 10_000;
    private const double AnswersPerSecondMax = 50;
    private const int BurstMax = 4;

    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(15));

    // Far more than a round trip between continents, and far less than the 15 s that Envoy waits for a resource.
    private static readonly TimeSpan SlowAfter = TimeSpan.FromSeconds(3);

    /// <summary>A <see cref="FollowQuery"/>.</summary>
    public async Task FollowAsync(FactGraph graph, FactNode node, CancellationToken cancellationToken)
    {
        var (fact, query, first) = (node.Fact!, (IQuery)node.Fact!, node.State!); // The node of a query has both.
        var woken = 0;
        var askers = new QueryAskers(graph, node, AskOnceAsync);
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
            RetryDue = () => askers.NextAsker,
            Rate = () => new QueryRate(Math.Min(AnswersPerSecondMax, WakesPerSecond / Math.Max(woken, 1)), BurstMax),
        };
        await follower.RunAsync(AskAsync, cancellationToken);

        async ValueTask<RpcResult<ulong>> AskAsync(ulong index, CancellationToken ended)
        {
            var result = await askers.AskAsync(index, ended);
            if (!result.TryGet(out var answer, out var error))
            {
                Publish(before =>
                    StateAfter(error, before, fact) with
                    {
                        IsInvalid = error.Kind == RpcErrorKind.Invalid,
                    }
                );
                return error;
            }

            if (node.State?.Value is { } old && query.DelayOf(old, answer.Value) is { Ticks: > 0 } delay)
            {
                await Task.Delay(delay, time, ended);
            }

            Publish(_ => StateOf(answer, fact));
            return answer.Index;
        }

        void Publish(Func<FactState, FactState> change)
        {
            // The timer may replace the first state at this moment, and no other.
            var before = node.State!; // As above.
            woken = graph.Publish(node, before, change(before));
            if (ReferenceEquals(before, first) && node.State is { } present)
            {
                graph.Publish(node, present, change(present));
            }
        }
    }

    private async ValueTask<RpcResult<Answer>> AskOnceAsync(
        FactNode query,
        Scope asker,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await ask(query, asker, index, cancellationToken);
        }
        catch (Exception unexpected)
            when (unexpected is not InvariantException && !cancellationToken.IsCancellationRequested)
        {
            // The boundary of a request: the query must go on, or its proxies would wait for ever.
            LogBug(logger, query.Fact!.Subject, unexpected); // A query is a fact.
            return RpcError.Invalid("unexpected exception; see the agent's log");
        }
    }

    private static FactState StateOf(Answer answer, Fact fact) =>
        new()
        {
            Value = answer.Value,
            Notes = answer.IsFiltered
                ?
                [
                    FactState.Shorten(
                        $"{fact.Subject}: some results are omitted, because the ACL token may not read them"
                    ),
                ]
                : [],
        };

    /// <summary>
    /// The last answer stays. Without one, proxies wait while the servers cannot answer: one that has reconnected would lose what it has. They go
    /// on without the fact if the servers refuse, so that one upstream cannot keep a proxy from all its configuration.
    /// </summary>
    private static FactState StateAfter(RpcError error, FactState before, Fact fact) =>
        before.Failed(fact, error.Text) is var failed && before.Value is not null
            ? failed
            : error.Kind switch
            {
                RpcErrorKind.PermissionDenied => failed with { IsPartial = false },
                RpcErrorKind.Invalid or RpcErrorKind.NotFound => failed,
                _ => failed with { IsWaiting = !((IQuery)fact).MayBeSlow },
            };

    [LoggerMessage(
        EventId = 16002,
        Level = LogLevel.Error,
        Message = "Unexpected exception in a query for proxies; this is a bug, please report it: query={Query}"
    )]
    private static partial void LogBug(ILogger logger, string query, Exception unexpected);
}
