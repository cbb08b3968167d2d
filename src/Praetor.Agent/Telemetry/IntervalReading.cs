namespace Praetor.Agent.Telemetry;

/// <summary>The collected measurements of one series, kept separately for each consumer. Not thread-safe.</summary>
internal sealed class IntervalReading
{
    // The distributions of this interval and of the one before.
    private ValueCounts _values = new();
    private ValueCounts _valuesBefore = new();

    private Tally _unsent = Tally.Empty;
    private ValueCounts _unsentValues = new();

    /// <summary>What was measured since the interval began.</summary>
    public Tally Total { get; private set; } = Tally.Empty;

    /// <summary>How many intervals have ended since the last measurement.</summary>
    public int Idle { get; private set; }

    /// <summary>Adds what was measured since the last reading.</summary>
    public void Add(Tally tally, ValueCounts? values)
    {
        Idle = 0;
        Total = Total.Plus(tally);
        _unsent = _unsent.Plus(tally);
        if (values is not null)
        {
            _values.Add(values);
            _unsentValues.Add(values);
        }
    }

    /// <summary>Begins the next interval.</summary>
    public void Begin()
    {
        Total = Tally.Empty;
        (_values, _valuesBefore) = (new ValueCounts(), _values);
        Idle++;
    }

    /// <summary>What was measured in this interval and in the one before: a window of ten to twenty seconds.</summary>
    public ValueCounts RecentValues()
    {
        var recent = new ValueCounts();
        recent.Add(_valuesBefore);
        recent.Add(_values);
        return recent;
    }

    /// <summary>Returns the measurements since the last call, for the statsd-style sinks.</summary>
    public (Tally Tally, ValueCounts Values) TakeUnsent()
    {
        var taken = (_unsent, _unsentValues);
        (_unsent, _unsentValues) = (Tally.Empty, new ValueCounts());
        return taken;
    }
}
