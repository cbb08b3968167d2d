namespace Praetor.Agent.Telemetry;

/// <summary>Values with how often each was measured: a reading of a <see cref="ValueDistribution"/>.</summary>
internal sealed class ValueCounts
{
    private readonly SortedList<double, int> _counts = [];

    /// <summary>How many values there are.</summary>
    public long Total { get; private set; }

    public void Add(double value, int count)
    {
        _counts[value] = _counts.GetValueOrDefault(value) + count;
        Total += count;
    }

    public void Add(ValueCounts others)
    {
        foreach (var (value, count) in others._counts)
        {
            Add(value, count);
        }
    }

    /// <summary>The quantile for a fraction from 0 to 1; NaN if there are no values.</summary>
    public double Quantile(double part)
    {
        var rank = part * Total;
        var passed = 0L;
        foreach (var (value, count) in _counts)
        {
            passed += count;
            if (passed >= rank)
            {
                return value;
            }
        }

        return double.NaN;
    }
}
