namespace Praetor.Foundation.Loops;

/// <summary>Waits for a signal, a timeout or a cancellation, whichever comes first.</summary>
public static class Waiting
{
    // Timers accept no more than 49 days. A loop without a deadline wakes once a day and finds nothing to do.
    private static readonly TimeSpan TimerMax = TimeSpan.FromDays(1);

    /// <summary>
    /// Makes a signal whose waiter continues on a thread of the pool, not on the stack of the thread that sets it.
    /// </summary>
    public static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Waits until the signal is set. The timeout sets it too.</summary>
    /// <remarks>
    /// Awaits one task instead of <c>Task.WhenAny</c>, whose continuations would run outside a simulated world.
    /// </remarks>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static async ValueTask ForAsync(
        TaskCompletionSource signal,
        TimeSpan max,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        if (max > TimeSpan.Zero)
        {
            using var timer = time.CreateTimer(
                static state => ((TaskCompletionSource)state!).TrySetResult(), // The signal is handed over below.
                signal,
                max < TimerMax ? max : TimerMax,
                Timeout.InfiniteTimeSpan
            );
            using var ended = cancellationToken.Register(
                static state => ((TaskCompletionSource)state!).TrySetCanceled(), // The same.
                signal
            );
            await signal.Task;
        }

        cancellationToken.ThrowIfCancellationRequested();
    }
}
