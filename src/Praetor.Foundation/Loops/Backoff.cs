namespace Praetor.Foundation.Loops;

/// <summary>
/// How long to pause before the next attempt: exponentially longer with each failure in a row. Pure; the caller counts
/// the failures.
/// </summary>
/// <param name="First">The first pause.</param>
/// <param name="Max">No pause is longer, with or without jitter.</param>
public sealed record Backoff(TimeSpan First, TimeSpan Max)
{
    /// <summary>The factor from one pause to the next.</summary>
    public double Growth { get; init; } = 2;

    /// <summary>The number of failures that are retried without a pause.</summary>
    public int ImmediateRetries { get; init; }

    /// <summary>
    /// The exact pause, for attempts that only one process makes, such as the leader. Zero if nothing has failed.
    /// </summary>
    public TimeSpan After(int failures) =>
        failures <= ImmediateRetries
            ? TimeSpan.Zero
            : TimeSpan.FromTicks(
                (long)Math.Min(First.Ticks * Math.Pow(Growth, failures - ImmediateRetries - 1), Max.Ticks)
            );

    /// <summary>
    /// Returns the pause, randomly shortened by up to a third. Use it when many agents or requests retry after the same
    /// failure.
    /// </summary>
    public TimeSpan After(int failures, Jitter jitter) => jitter.TakeFrom(After(failures));
}
