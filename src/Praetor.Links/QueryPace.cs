namespace Praetor.Links;

/// <summary>How often one query may be repeated.</summary>
/// <param name="PerSecond">The lasting rate; 0 or infinite for no limit.</param>
/// <param name="BurstMax">How many queries may follow each other at once after a quiet time.</param>
public readonly record struct QueryRate(double PerSecond, int BurstMax);

/// <summary>When a query may be repeated within its rate. Pure; not thread-safe.</summary>
public sealed class QueryPace
{
    // A lower rate or a larger burst counts as these: a timer waits for 49 days at most, and their product must fit a
    // TimeSpan.
    private const int IntervalSecondsMax = 24 * 60 * 60;
    private const int BurstMax = 1_000_000;

    // When all queries so far would have been made at the rate. The burst is how far that may be ahead of the time.
    private TimeSpan _earned;

    /// <summary>Notes a query, and says how long to wait before it.</summary>
    /// <param name="now">The time, from any beginning.</param>
    /// <param name="pause">How long the caller waits in any case.</param>
    /// <param name="rate">The rate at the moment.</param>
    public TimeSpan Next(TimeSpan now, TimeSpan pause, QueryRate rate)
    {
        if (double.IsInfinity(rate.PerSecond) || rate.PerSecond <= 0)
        {
            return pause;
        }

        var interval = TimeSpan.FromSeconds(Math.Min(1 / rate.PerSecond, IntervalSecondsMax));
        var wait = _earned - (interval * (Math.Clamp(rate.BurstMax, 1, BurstMax) - 1)) - now;
        pause = wait > pause ? wait : pause;
        var at = now + pause;
        _earned = (_earned > at ? _earned : at) + interval;
        return pause;
    }
}
