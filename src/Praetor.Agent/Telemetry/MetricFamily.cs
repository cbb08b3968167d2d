using System.Diagnostics.Metrics;

namespace Praetor.Agent.Telemetry;

/// <summary>
/// A metric: what one instrument has measured, in a series for each combination of labels. Thread-safe.
/// </summary>
internal sealed class MetricFamily
{
    // Labels are values such as service names and paths. At the limit, new series are dropped until an idle series
    // expires.
    private const int SeriesMax = 2048;

    // Clients choose some labels, which can be as long as a URL. Measurements whose labels are too long for a statsd
    // packet are dropped.
    private const int LabelsLengthMax = 1024;

    private static readonly MetricLabels.Comparer ByContent = new();

    private readonly double _scale;

    // Whether measurements are cumulative totals instead of increments.
    private readonly bool _isTotal;
    private readonly bool _keepsDistribution;
    private readonly MetricSeries _plain;

    // Guards the replacement of _series. The dictionary is never modified, so readers need no lock.
    private readonly Lock _gate = new();
    private volatile Dictionary<MetricLabels, MetricSeries> _series = new(ByContent);

    /// <param name="keepsDistribution">Whether a reader of the agent's metrics asks for quantiles.</param>
    public MetricFamily(Instrument instrument, MetricKind kind, bool keepsDistribution)
    {
        (Name, Help, Kind) = (instrument.Name, instrument.Description ?? "", kind);
        IsOfProcess = instrument.Meter.Name == AgentTelemetry.ProcessMeter;
        _isTotal = instrument is ObservableCounter<double>;
        // Instruments measure seconds; Consul reports milliseconds.
        _scale = kind == MetricKind.Sample && instrument.Unit == "s" ? 1000 : 1;
        _keepsDistribution = keepsDistribution && kind == MetricKind.Sample;
        _plain = NewSeries(MetricLabels.None);
        if (instrument is UpDownCounter<long>)
        {
            // An up-down counter starts at zero.
            _plain.Shift(0);
        }
    }

    /// <summary>The name without the prefix.</summary>
    public string Name { get; }

    public string Help { get; }

    public MetricKind Kind { get; }

    /// <summary>Whether this is a standard process metric, which only Prometheus gets, without a prefix.</summary>
    public bool IsOfProcess { get; }

    /// <summary>The series that have measurements; the one without labels if there is none.</summary>
    public IEnumerable<MetricSeries> Series
    {
        get
        {
            var series = _series;
            return series.Count == 0 || _plain.Count > 0 || !double.IsNaN(_plain.Level)
                ? series.Values.Prepend(_plain)
                : series.Values;
        }
    }

    /// <summary>Records a measurement of a counter or a sample, or the value of a gauge.</summary>
    public void Record(double value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        if (Find(tags) is not { } series)
        {
            return;
        }

        if (Kind == MetricKind.Gauge || _isTotal)
        {
            series.Set(value);
        }
        else
        {
            series.Record(value * _scale);
        }
    }

    /// <summary>Records a change of an up-down counter.</summary>
    public void Shift(double difference, ReadOnlySpan<KeyValuePair<string, object?>> tags) =>
        Find(tags)?.Shift(difference);

    /// <summary>Removes labeled series to make room for others. A concurrent measurement for them is lost.</summary>
    public void Remove(IReadOnlySet<MetricSeries> idle)
    {
        lock (_gate)
        {
            _series = new Dictionary<MetricLabels, MetricSeries>(
                _series.Where(entry => !idle.Contains(entry.Value)),
                ByContent
            );
        }
    }

    /// <summary>The series of the labels; null if there are too many series, or the labels are too long.</summary>
    private MetricSeries? Find(ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        if (tags.IsEmpty)
        {
            return _plain;
        }

        return Lookup(_series).TryGetValue(tags, out var series) ? series : Add(tags);
    }

    private MetricSeries? Add(ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        lock (_gate)
        {
            if (Lookup(_series).TryGetValue(tags, out var added))
            {
                return added;
            }

            if (_series.Count >= SeriesMax)
            {
                return null;
            }

            var labels = ByContent.Create(tags);
            if (labels.Pairs.Sum(static pair => pair.Value.Length) > LabelsLengthMax)
            {
                return null;
            }

            var series = NewSeries(labels);
            _series = new Dictionary<MetricLabels, MetricSeries>(_series, ByContent) { [labels] = series };
            return series;
        }
    }

    private MetricSeries NewSeries(MetricLabels labels) =>
        new(labels, _keepsDistribution ? new ValueDistribution() : null);

    private static Dictionary<MetricLabels, MetricSeries>.AlternateLookup<
        ReadOnlySpan<KeyValuePair<string, object?>>
    > Lookup(Dictionary<MetricLabels, MetricSeries> series) =>
        series.GetAlternateLookup<ReadOnlySpan<KeyValuePair<string, object?>>>();
}
