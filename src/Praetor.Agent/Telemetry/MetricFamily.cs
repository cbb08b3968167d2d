using System.Diagnostics.Metrics;

namespace Praetor.Agent.Telemetry;

/// <summary>
/// A metric: what one instrument has measured, in a series for each combination of labels. From any thread.
/// </summary>
internal sealed class MetricFamily
{
    // Labels are names of services, paths and the like. An agent with more of them reports those that came first; a
    // series that was idle for long makes room.
    private const int SeriesMax = 2048;

    // Clients choose some labels, up to the length of a URL. Measurements with more characters than a packet of statsd
    // holds are dropped.
    private const int LabelsLengthMax = 1024;

    private static readonly MetricLabels.Comparer ByContent = new();

    private readonly double _scale;

    // Whether measurements are totals since the start, and not what is new.
    private readonly bool _isTotal;
    private readonly bool _keepsDistribution;
    private readonly MetricSeries _plain;

    // Guards replacing _series, which itself never changes: measurements read it without a lock.
    private readonly Lock _gate = new();
    private volatile Dictionary<MetricLabels, MetricSeries> _series = new(ByContent);

    /// <param name="instrument">What measures.</param>
    /// <param name="kind">What it measures.</param>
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
            // It counts what there is, and at first there is nothing.
            _plain.Shift(0);
        }
    }

    /// <summary>The name without the prefix.</summary>
    public string Name { get; }

    public string Help { get; }

    public MetricKind Kind { get; }

    /// <summary>
    /// Whether it is one of those that all programs have, which only Prometheus gets, and without our prefix.
    /// </summary>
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

    /// <summary>Takes a measurement of a counter or a sample, or the level of a gauge.</summary>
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

    /// <summary>Takes a change of a gauge that counts what there is.</summary>
    public void Shift(double difference, ReadOnlySpan<KeyValuePair<string, object?>> tags) =>
        Find(tags)?.Shift(difference);

    /// <summary>
    /// Removes series with labels, so that others get room. A measurement that comes at this moment is lost.
    /// </summary>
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
