namespace Praetor.Agent.Telemetry;

/// <summary>
/// The measurements of one metric with one combination of labels. Any thread may record, without locking or allocating.
/// Only the collector consumes the measurements.
/// </summary>
/// <remarks>
/// The fields are updated atomically, but separately. The count and the sum of a concurrent measurement may therefore
/// appear in different readings.
/// </remarks>
/// <param name="labels">The labels.</param>
/// <param name="distribution">
/// Where a sample's values are counted; null if no reader of the agent's metrics asks for quantiles.
/// </param>
internal sealed class MetricSeries(MetricLabels labels, ValueDistribution? distribution)
{
    private double _level = double.NaN;
    private long _count;
    private double _sum;
    private double _sumOfSquares;
    private double _min = double.PositiveInfinity;
    private double _max = double.NegativeInfinity;

    // Whether a gauge was set since the collector's last reading.
    private bool _isSet;

    // The totals at the previous reading. Only the collector uses them.
    private (long Count, double Sum, double SumOfSquares) _taken;

    public IReadOnlyList<KeyValuePair<string, string>> Labels => labels.Pairs;

    /// <summary>What the collector has read in the current interval. Only the collector uses it.</summary>
    public IntervalReading Interval { get; } = new();

    /// <summary>The value of a gauge; NaN until it is set.</summary>
    public double Level => Volatile.Read(ref _level);

    /// <summary>How many measurements there were since the start.</summary>
    public long Count => Volatile.Read(ref _count);

    /// <summary>The sum of all measurements since the start.</summary>
    public double Sum => Volatile.Read(ref _sum);

    public void Set(double level)
    {
        Volatile.Write(ref _level, level);
        Volatile.Write(ref _isSet, true);
    }

    /// <summary>Adds a difference to the value of an up-down counter.</summary>
    public void Shift(double difference)
    {
        var seen = Level;
        while (
            Interlocked.CompareExchange(ref _level, double.IsNaN(seen) ? difference : seen + difference, seen)
                is var now
            && !now.Equals(seen)
        )
        {
            seen = now;
        }
    }

    public void Record(double value)
    {
        Add(ref _sum, value);
        Add(ref _sumOfSquares, value * value);
        for (var min = Volatile.Read(ref _min); value < min; min = Volatile.Read(ref _min))
        {
            Interlocked.CompareExchange(ref _min, value, min);
        }

        for (var max = Volatile.Read(ref _max); value > max; max = Volatile.Read(ref _max))
        {
            Interlocked.CompareExchange(ref _max, value, max);
        }

        distribution?.Count(value);
        // Update the count last, because the collector skips a series whose count has not changed.
        Interlocked.Increment(ref _count);
    }

    /// <summary>Reads what was recorded since the last call into <see cref="Interval"/>. For the collector.</summary>
    public void Read()
    {
        if (Interlocked.Exchange(ref _isSet, false) || Count != _taken.Count)
        {
            Interval.Add(Take(), distribution?.Take());
        }
    }

    private Tally Take()
    {
        var count = Count;
        if (count == _taken.Count)
        {
            return Tally.Empty;
        }

        var (sum, squares) = (Sum, Volatile.Read(ref _sumOfSquares));
        var taken = new Tally(
            count - _taken.Count,
            sum - _taken.Sum,
            squares - _taken.SumOfSquares,
            Interlocked.Exchange(ref _min, double.PositiveInfinity),
            Interlocked.Exchange(ref _max, double.NegativeInfinity)
        );
        _taken = (count, sum, squares);
        return taken;
    }

    private static void Add(ref double total, double value)
    {
        var seen = Volatile.Read(ref total);
        while (Interlocked.CompareExchange(ref total, seen + value, seen) is var now && !now.Equals(seen))
        {
            seen = now;
        }
    }
}
