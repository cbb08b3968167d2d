using Praetor.Foundation.Loops;

namespace Praetor.Server.Leadership;

/// <summary>
/// Tracks when each failed item may be retried. The delay starts at one second and doubles up to one minute. Pure: the
/// caller passes in the time. The caller must remove items that no longer exist.
/// </summary>
internal sealed class RetryTimes
{
    private static readonly Backoff Delays = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(60));

    private readonly SortedList<string, Retry> _retries = new(StringComparer.Ordinal);

    /// <summary>Whether the item failed and its delay is not over.</summary>
    public bool IsWaiting(string item, TimeSpan now) => _retries.TryGetValue(item, out var retry) && now < retry.Due;

    /// <summary>The items that failed and whose delay is over.</summary>
    public IReadOnlyList<string> Due(TimeSpan now) =>
        _retries.Count == 0 ? [] : [.. _retries.Where(it => it.Value.Due <= now).Select(static it => it.Key)];

    /// <summary>Records a failure of the item.</summary>
    /// <returns>The delay until the next attempt.</returns>
    public TimeSpan Failed(string item, TimeSpan now)
    {
        var failures = _retries.GetValueOrDefault(item).Failures + 1;
        var delay = Delays.After(failures);
        _retries[item] = new Retry(now + delay, failures);
        return delay;
    }

    /// <summary>Forgets an item that has succeeded or no longer exists.</summary>
    public void Remove(string item) => _retries.Remove(item);

    public void Clear() => _retries.Clear();

    private readonly record struct Retry(TimeSpan Due, int Failures);
}
