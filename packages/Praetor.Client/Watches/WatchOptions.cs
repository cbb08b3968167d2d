namespace Praetor.Client;

/// <summary>How a watch reads, and which failures it outlasts.</summary>
public sealed class WatchOptions
{
    /// <summary>
    /// The options of each read, which can have the read's own class, such as <see cref="HealthInstancesOptions"/>. With
    /// an index, the first result is the one after it.
    /// </summary>
    public QueryOptions Query { get; set; } = new();

    /// <summary>
    /// Called for each failure: true retries after up to 5 seconds, false throws it. Null retries transient failures.
    /// It also retries failures with an unknown cause, but only three times if the watch has never had a result.
    /// </summary>
    public Func<PraetorException, bool>? ShouldRetry { get; set; }
}
