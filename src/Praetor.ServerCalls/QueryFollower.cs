using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;

namespace Praetor.ServerCalls;

/// <summary>Sends one blocking query, and handles its reply or its error.</summary>
/// <param name="index">
/// The query's <see cref="QueryOptions.MinQueryIndex"/>. With 0, the query returns immediately.
/// </param>
/// <param name="cancellationToken">Is cancelled when the reply is no longer needed.</param>
/// <returns>The index of the reply.</returns>
public delegate ValueTask<RpcResult<ulong>> FollowedQuery(ulong index, CancellationToken cancellationToken);

/// <summary>
/// Repeats a blocking query, so that the caller receives each new result. The follower decides which index the next
/// query waits for, and how long to pause before that query. Each run keeps its own state.
/// </summary>
/// <param name="retries">Determines the pauses after errors.</param>
/// <param name="jitter">
/// Randomizes the pauses after errors, because all followers lose a server at the same moment. If it is null, the
/// pauses are exact.
/// </param>
/// <param name="time">Measures the pauses.</param>
public sealed class QueryFollower(Backoff retries, Jitter? jitter, TimeProvider time)
{
    // The minimum time between the starts of two queries if the first query returned an unchanged index. A stopping
    // server completes blocking queries immediately, so the follower would otherwise repeat its query in a tight loop.
    // Inside that server's process, the loop would prevent the server from stopping.
    private static readonly TimeSpan UnchangedInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Limits the rate of queries while the result changes constantly. The follower reads the limit before each query.
    /// By default, there is no limit.
    /// </summary>
    public Func<QueryRate> Rate { get; init; } = static () => default;

    /// <summary>
    /// The follower calls this function after an error. It returns null, or a task that completes when the cause of the
    /// error may be gone. That task shortens the pause, but not to less than one second.
    /// </summary>
    public Func<Task?>? RetryDue { get; init; }

    /// <summary>Runs the query immediately, and repeats it until the token is cancelled.</summary>
    /// <exception cref="OperationCanceledException">
    /// The token was cancelled. The method does not return otherwise, unless the query throws.
    /// </exception>
    public async Task RunAsync(FollowedQuery query, CancellationToken cancellationToken)
    {
        var pace = new QueryPace();
        var (index, failures, pause) = (0UL, 0, TimeSpan.Zero);
        while (true)
        {
            pause = pace.Next(time.GetElapsedTime(0), pause, Rate());
            if (pause > TimeSpan.Zero)
            {
                await Task.Delay(pause, time, cancellationToken);
            }

            var began = time.GetTimestamp();
            if ((await query(index, cancellationToken)).TryGet(out var newIndex, out _))
            {
                var rest = UnchangedInterval - time.GetElapsedTime(began);
                pause = newIndex == index && rest > TimeSpan.Zero ? rest : TimeSpan.Zero;
                // A lower index means that the servers were restored from a snapshot. A wait for the old index might
                // never end.
                (index, failures) = (newIndex < index ? 0 : newIndex, 0);
            }
            else
            {
                failures++;
                await BackOffAsync(failures, cancellationToken);
                // The servers may have been rebuilt during the outage. Their indexes would then be lower, and a query
                // for the old index would block.
                (index, pause) = (0, TimeSpan.Zero);
            }

            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    private async Task BackOffAsync(int failures, CancellationToken cancellationToken)
    {
        var pause = jitter is null ? retries.After(failures) : retries.After(failures, jitter);
        if (pause <= UnchangedInterval || RetryDue?.Invoke() is not { } due)
        {
            await Task.Delay(pause, time, cancellationToken);
            return;
        }

        await Task.Delay(UnchangedInterval, time, cancellationToken);
        try
        {
            await due.WaitAsync(pause - UnchangedInterval, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            // The task did not complete, so the full pause has passed.
        }
    }
}
