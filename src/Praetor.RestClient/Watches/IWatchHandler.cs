namespace Praetor.RestClient.Watches;

/// <summary>Handles each change that a watch detects, by running a command or calling a URL.</summary>
public interface IWatchHandler
{
    /// <summary>Runs the handler for a change, and waits until it has finished.</summary>
    /// <param name="change">The new state.</param>
    /// <param name="cancellationToken">Cancels the wait. Work that has already started may continue.</param>
    Task<HandlerOutcome> RunAsync(WatchChange change, CancellationToken cancellationToken);
}

/// <summary>The result of one run of a watch handler.</summary>
/// <param name="Failure">Go's error text if the handler failed, and otherwise null.</param>
/// <param name="Output">The beginning of the handler's output or response, if that was recorded.</param>
public sealed record HandlerOutcome(string? Failure, string Output = "");
