namespace Praetor.ServerCalls;

/// <summary>How often one query may be repeated.</summary>
/// <param name="PerSecond">The sustained rate; 0 or infinite for no limit.</param>
/// <param name="BurstMax">How many queries may run without a pause after an idle period.</param>
public readonly record struct QueryRate(double PerSecond, int BurstMax);

/// <summary>Computes the delays that keep a repeated query within its rate limit. Pure. Not thread-safe.</summary>
public sealed class QueryPace
{
    // The interval and the burst are clamped to these values. A timer waits for at most 49 days, and their product must
    // fit into a TimeSpan.
    private const int IntervalSecondsMax = 24 * 60 * 60;
    private const int BurstMax = 1_000_000;

    // The time at which the next query would be due at the sustained rate. The burst determines how far this may be
    // ahead of the current time.
    private TimeSpan _earned;

    /// <summary>Records a query, and returns how long to wait before sending it.</summary>
    /// <param name="now">The current time, measured from any fixed point.</param>
    /// <param name="pause">The minimum wait.</param>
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
