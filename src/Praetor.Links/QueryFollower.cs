using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;

namespace Praetor.Links;

/// <summary>Sends a blocking query and uses its answer or its error.</summary>
/// <param name="index">The query's <see cref="QueryOptions.MinQueryIndex"/>; with 0 it is answered at once.</param>
/// <param name="cancellationToken">The answer is no longer needed.</param>
/// <returns>The index of the answer.</returns>
public delegate ValueTask<RpcResult<ulong>> FollowedQuery(ulong index, CancellationToken cancellationToken);

/// <summary>
/// Repeats a blocking query, so that its caller gets each new answer. It decides which index the next query waits for,
/// and how long to pause before that query. Each run keeps its own state.
/// </summary>
/// <param name="retries">The pauses after errors.</param>
/// <param name="jitter">
/// Varies those pauses: all followers lose a server at the same moment. Null keeps them exact.
/// </param>
/// <param name="time">The clock.</param>
public sealed class QueryFollower(Backoff retries, Jitter? jitter, TimeProvider time)
{
    // Between the beginnings of two queries if the first brought no news. A server that stops answers waiting queries
    // at once, and would be asked again without end; in the process of that server, the loop would keep it from
    // stopping.
    private static readonly TimeSpan UnchangedInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Limits how often it asks when the answer changes all the time; read before each query. By default there is no
    /// limit.
    /// </summary>
    public Func<QueryRate> Rate { get; init; } = static () => default;

    /// <summary>
    /// Read after an error: a task that completes when its cause may be gone, or null. It ends the pause, but not
    /// within its first second.
    /// </summary>
    public Func<Task?>? RetryDue { get; init; }

    /// <summary>Asks at once, and then again until the token is cancelled.</summary>
    /// <exception cref="OperationCanceledException">The only way in which it ends, unless the query throws.</exception>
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
                // A lower index comes from servers that were restored: waiting for the old one could take forever.
                (index, failures) = (newIndex < index ? 0 : newIndex, 0);
            }
            else
            {
                failures++;
                await BackOffAsync(failures, cancellationToken);
                // The servers may have been rebuilt during the outage. Their indexes are lower then, and a query for
                // the old one would block.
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
            // The pause has had its whole length.
        }
    }
}
