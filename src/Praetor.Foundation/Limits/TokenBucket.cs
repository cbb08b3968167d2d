namespace Praetor.Foundation.Limits;

/// <summary>A rate limiter that allows bursts. Thread-safe.</summary>
/// <param name="perSecond">The sustained rate. A negative or infinite rate disables the limit.</param>
/// <param name="burst">How many events may happen at once after a pause.</param>
/// <param name="time">The clock.</param>
public sealed class TokenBucket(double perSecond, int burst, TimeProvider time)
{
    private readonly bool _isLimited = perSecond >= 0 && !double.IsInfinity(perSecond);

    // Guards the fields below.
    private readonly Lock _gate = new();
    private double _tokens = burst;
    private long _filled = time.GetTimestamp();

    /// <summary>Takes a token if one is available now.</summary>
    public bool TryTake() => TryReserve(TimeSpan.Zero) is not null;

    /// <summary>
    /// Reserves tokens and returns how long the caller must wait. Returns null, and reserves nothing, if the wait would
    /// be too long.
    /// </summary>
    /// <param name="waitMax">The longest wait that the caller accepts.</param>
    /// <param name="count">The number of tokens, which may exceed the burst.</param>
    public TimeSpan? TryReserve(TimeSpan waitMax, int count = 1)
    {
        if (!_isLimited)
        {
            return TimeSpan.Zero;
        }

        lock (_gate)
        {
            var now = time.GetTimestamp();
            _tokens = Math.Min(burst, _tokens + (time.GetElapsedTime(_filled, now).TotalSeconds * perSecond));
            _filled = now;
            var seconds = _tokens >= count ? 0 : (count - _tokens) / perSecond;
            if (seconds > waitMax.TotalSeconds)
            {
                return null;
            }

            _tokens -= count;
            return TimeSpan.FromSeconds(seconds);
        }
    }
}
