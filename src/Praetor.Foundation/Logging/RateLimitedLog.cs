namespace Praetor.Foundation.Logging;

/// <summary>
/// Limits how often one kind of event is logged. It allows the first events of each interval, and counts the suppressed
/// ones. Thread-safe.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="interval">The length of an interval, which starts with a logged event.</param>
/// <param name="burst">How many events of an interval are logged.</param>
public sealed class RateLimitedLog(TimeProvider time, TimeSpan interval, int burst = 1)
{
    // Guards the fields below.
    private readonly Lock _gate = new();
    private long? _began;
    private int _logged;
    private long _suppressed;

    /// <summary>Whether to log this event.</summary>
    /// <param name="suppressed">How many events were not logged since the last that was.</param>
    public bool IsDue(out long suppressed)
    {
        lock (_gate)
        {
            if (_began is not { } began || time.GetElapsedTime(began) >= interval)
            {
                (_began, _logged) = (time.GetTimestamp(), 0);
            }

            suppressed = _suppressed;
            if (_logged == burst)
            {
                _suppressed++;
                return false;
            }

            (_logged, _suppressed) = (_logged + 1, 0);
            return true;
        }
    }
}
