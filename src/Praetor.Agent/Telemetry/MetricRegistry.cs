using System.Diagnostics.Metrics;

namespace Praetor.Agent.Telemetry;

/// <summary>
/// Records the measurements of all meters that the agent's components create here. Other meters, such as those of the
/// .NET libraries, are ignored. Thread-safe.
/// </summary>
internal sealed class MetricRegistry : IMeterFactory
{
    private readonly MeterListener _listener = new();
    private readonly bool _keepsDistributions;
    private readonly Func<MetricFamily, bool> _isReported;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly List<Meter> _meters = [];
    private readonly SortedList<string, MetricFamily> _families = new(StringComparer.Ordinal);
    private readonly List<(Instrument Instrument, MetricFamily Family)> _samples = [];

    /// <param name="keepsDistributions">Whether a reader asks for quantiles. They cost 3 KiB for each series.</param>
    /// <param name="isReported">Whether the filter allows a metric. Filtered samples are not measured.</param>
    public MetricRegistry(bool keepsDistributions, Func<MetricFamily, bool> isReported)
    {
        (_keepsDistributions, _isReported) = (keepsDistributions, isReported);
        _listener.InstrumentPublished = Published;
        _listener.SetMeasurementEventCallback<long>(
            static (instrument, value, tags, family) => Record(instrument, value, tags, (MetricFamily)family!) // Given in Published.
        );
        _listener.SetMeasurementEventCallback<double>(
            static (instrument, value, tags, family) => Record(instrument, value, tags, (MetricFamily)family!) // The same.
        );
        _listener.Start();
    }

    /// <summary>All metrics, by name.</summary>
    public IReadOnlyList<MetricFamily> Families
    {
        get
        {
            lock (_gate)
            {
                return [.. _families.Values];
            }
        }
    }

    /// <inheritdoc/>
    public Meter Create(MeterOptions options)
    {
        options.Scope = this;
        var meter = new Meter(options);
        lock (_gate)
        {
            _meters.Add(meter);
        }

        return meter;
    }

    /// <summary>Enables or disables the samples after the filter has changed.</summary>
    public void ReportingChanged()
    {
        (Instrument, MetricFamily)[] samples;
        lock (_gate)
        {
            samples = [.. _samples];
        }

        foreach (var (instrument, family) in samples)
        {
            MeasureIfReported(instrument, family);
        }
    }

    /// <summary>Polls all observable instruments.</summary>
    public void Observe() => _listener.RecordObservableInstruments();

    public void Dispose()
    {
        _listener.Dispose();
        Meter[] meters;
        lock (_gate)
        {
            meters = [.. _meters];
        }

        foreach (var meter in meters)
        {
            meter.Dispose();
        }
    }

    private void Published(Instrument instrument, MeterListener listener)
    {
        if (instrument.Meter.Scope != this)
        {
            return;
        }

        MetricFamily? family;
        lock (_gate)
        {
            // Instruments with the same name share a family, for example those of the two gossip pools.
            if (!_families.TryGetValue(instrument.Name, out family))
            {
                family = new MetricFamily(instrument, ChooseKind(instrument), _keepsDistributions);
                _families.Add(instrument.Name, family);
            }

            if (family.Kind == MetricKind.Sample)
            {
                _samples.Add((instrument, family));
            }
        }

        if (family.Kind == MetricKind.Sample)
        {
            MeasureIfReported(instrument, family);
        }
        else
        {
            // Always measure counters and gauges, so that they are correct if a reload enables them.
            listener.EnableMeasurementEvents(instrument, family);
        }
    }

    private void MeasureIfReported(Instrument instrument, MetricFamily family)
    {
        if (_isReported(family))
        {
            _listener.EnableMeasurementEvents(instrument, family);
        }
        else
        {
            _listener.DisableMeasurementEvents(instrument);
        }
    }

    private static void Record(
        Instrument instrument,
        double value,
        ReadOnlySpan<KeyValuePair<string, object?>> tags,
        MetricFamily family
    )
    {
        if (instrument is UpDownCounter<long>)
        {
            family.Shift(value, tags);
        }
        else
        {
            family.Record(value, tags);
        }
    }

    private static MetricKind ChooseKind(Instrument instrument) =>
        instrument switch
        {
            Counter<long> or Counter<double> or ObservableCounter<double> => MetricKind.Counter,
            Histogram<double> or Histogram<long> => MetricKind.Sample,
            _ => MetricKind.Gauge,
        };
}
