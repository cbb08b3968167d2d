namespace Praetor.Foundation.Logging;

/// <summary>
/// Limits how often one kind of event is logged: the first is logged, then one per interval, with the number of events
/// that were not logged in between. From any thread.
/// </summary>
public sealed class RateLimitedLog(TimeProvider time, TimeSpan interval)
{
    // Guards the fields below.
    private readonly Lock _gate = new();
    private long? _last;
    private long _suppressed;

    /// <summary>Whether to log this event.</summary>
    /// <param name="suppressed">How many events were not logged since the last that was.</param>
    public bool IsDue(out long suppressed)
    {
        lock (_gate)
        {
            suppressed = _suppressed;
            if (_last is { } last && time.GetElapsedTime(last) < interval)
            {
                _suppressed++;
                return false;
            }

            (_last, _suppressed) = (time.GetTimestamp(), 0);
            return true;
        }
    }
}
