namespace Praetor.RestClient.Watches;

/// <summary>What is run or called on each change that a watch sees.</summary>
public interface IWatchHandler
{
    /// <summary>Hands it a change, and waits until it has handled it.</summary>
    /// <param name="change">The new state.</param>
    /// <param name="cancellationToken">Ends the wait. What has begun goes on.</param>
    Task<HandlerOutcome> RunAsync(WatchChange change, CancellationToken cancellationToken);
}

/// <summary>How a handler ended.</summary>
/// <param name="Failure">Why it failed, in Go's words; null if it did not.</param>
/// <param name="Output">The beginning of what it wrote or answered, if that was recorded.</param>
public sealed record HandlerOutcome(string? Failure, string Output = "");
