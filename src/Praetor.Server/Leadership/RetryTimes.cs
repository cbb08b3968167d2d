using Praetor.Foundation.Loops;

namespace Praetor.Server.Leadership;

/// <summary>
/// When each item that failed may be tried again: after a second, then twice as long each time, up to a minute. Pure:
/// it is given the time. Bounded by its caller, which removes the items that are gone.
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

    /// <summary>The item failed, perhaps again.</summary>
    /// <returns>How long it waits for its next attempt.</returns>
    public TimeSpan Failed(string item, TimeSpan now)
    {
        var failures = _retries.GetValueOrDefault(item).Failures + 1;
        var delay = Delays.After(failures);
        _retries[item] = new Retry(now + delay, failures);
        return delay;
    }

    /// <summary>The item succeeded, or is gone.</summary>
    public void Remove(string item) => _retries.Remove(item);

    public void Clear() => _retries.Clear();

    private readonly record struct Retry(TimeSpan Due, int Failures);
}
