namespace Praetor.Client;

/// <summary>How a watch reads, and which failures it outlasts.</summary>
public sealed class WatchOptions
{
    /// <summary>The options of each read. With an index, the first result is the one after it.</summary>
    public QueryOptions Query { get; init; } = new();

    /// <summary>
    /// Called for each failure: true retries after up to 5 seconds, false throws it. By default true for an unreachable
    /// agent, 429, 5xx and a token file that is missing or empty.
    /// </summary>
    public Func<PraetorException, bool> ShouldRetry { get; init; } = failure => failure.IsTransient;
}
