namespace Praetor.Client;

internal static class Backoff
{
    /// <summary>
    /// An error with an unknown cause may be a mistake, unless the same request has succeeded before.
    /// </summary>
    public static bool ShouldRetry(PraetorException failure, int failures, bool hasSucceeded) =>
        failure.IsTransient || (failure.IsOutage && (hasSucceeded || failures < 3));

    /// <summary>
    /// Waits 0.2 s after the first failure and up to 5 s after later ones, less up to half, so that clients do not
    /// return together.
    /// </summary>
    public static Task WaitAsync(int failures, TimeProvider time, CancellationToken cancellationToken)
    {
        var seconds = Math.Min(0.1 * Math.Pow(2, failures), 5);
        return Task.Delay(
            TimeSpan.FromSeconds(seconds * (1 - Random.Shared.NextDouble() / 2)),
            time,
            cancellationToken
        );
    }
}
