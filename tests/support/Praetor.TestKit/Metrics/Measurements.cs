using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Praetor.TestKit.Metrics;

/// <summary>
/// A factory of meters that adds up what they count, for one component under test and no other. From any thread.
/// </summary>
public sealed class Measurements : IMeterFactory
{
    private readonly ConcurrentBag<Meter> _meters = [];
    private readonly ConcurrentDictionary<string, long> _counts = new(StringComparer.Ordinal);
    private readonly MeterListener _listener = new();

    public Measurements()
    {
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter.Scope == this)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<long>(
            (instrument, value, _, _) => _counts.AddOrUpdate(instrument.Name, value, (_, before) => before + value)
        );
        _listener.SetMeasurementEventCallback<double>(
            (instrument, _, _, _) => _counts.AddOrUpdate(instrument.Name, 1, static (_, before) => before + 1)
        );
        _listener.Start();
    }

    /// <summary>
    /// What an instrument counted so far; of one with fractions, such as durations, how many there were.
    /// </summary>
    public long this[string instrument] => _counts.GetValueOrDefault(instrument);

    /// <summary>Whether an instrument with this name exists.</summary>
    public bool Has(string name)
    {
        var isFound = false;
        using var reader = new MeterListener();
        reader.InstrumentPublished = (it, _) => isFound |= it.Meter.Scope == this && it.Name == name;
        reader.Start();
        return isFound;
    }

    /// <summary>The present values of all gauges with this name, without those that are not a number.</summary>
    public IReadOnlyList<double> Gauges(string name)
    {
        var values = new List<double>();
        using var reader = new MeterListener();
        reader.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter.Scope == this && instrument.Name == name)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        reader.SetMeasurementEventCallback<double>((_, value, _, _) => values.Add(value));
        reader.Start();
        reader.RecordObservableInstruments();
        return values.FindAll(value => !double.IsNaN(value));
    }

    /// <inheritdoc/>
    public Meter Create(MeterOptions options)
    {
        options.Scope = this;
        var meter = new Meter(options);
        _meters.Add(meter);
        return meter;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _listener.Dispose();
        foreach (var meter in _meters)
        {
            meter.Dispose();
        }
    }
}
