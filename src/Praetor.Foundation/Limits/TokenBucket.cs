namespace Praetor.Foundation.Limits;

/// <summary>Limits how many events happen in a second, and how many at once. From any thread.</summary>
/// <param name="perSecond">The lasting rate; less than 0 or infinite for no limit.</param>
/// <param name="burst">How many events may happen at once after a pause.</param>
/// <param name="time">The clock.</param>
public sealed class TokenBucket(double perSecond, int burst, TimeProvider time)
{
    private readonly bool _isLimited = perSecond >= 0 && !double.IsInfinity(perSecond);

    // Guards the fields below.
    private readonly Lock _gate = new();
    private double _tokens = burst;
    private long _filled = time.GetTimestamp();

    /// <summary>Whether the event may happen now; it then counts.</summary>
    public bool TryTake() => TryReserve(TimeSpan.Zero) is not null;

    /// <summary>How long the event must wait; it then counts. Null if that is longer than the given time.</summary>
    /// <param name="waitMax">The longest wait that the caller accepts.</param>
    /// <param name="count">As how many events it counts; may be more than the burst.</param>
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
