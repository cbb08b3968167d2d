namespace Praetor.Consensus.Driver;

/// <summary>Measures the fraction of the time in which one loop is busy. Only that loop may call it.</summary>
/// <remarks>A period ends with a piece of work, so an idle loop needs no timer and reports nothing.</remarks>
internal sealed class LoopSaturation(Action<double> report, TimeProvider time)
{
    // In shorter periods, a single burst would look like a saturated loop.
    private static readonly TimeSpan PeriodMin = TimeSpan.FromSeconds(1);

    private long _periodBegan = time.GetTimestamp();
    private TimeSpan _busy;

    /// <summary>Counts work that has just finished.</summary>
    public void Add(TimeSpan work)
    {
        _busy += work;
        var now = time.GetTimestamp();
        var period = time.GetElapsedTime(_periodBegan, now);
        if (period >= PeriodMin)
        {
            report(Math.Min(1, _busy / period));
            _periodBegan = now;
            _busy = TimeSpan.Zero;
        }
    }
}
