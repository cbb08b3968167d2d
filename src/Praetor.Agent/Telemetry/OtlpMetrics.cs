using Google.Protobuf;

namespace Praetor.Agent.Telemetry;

/// <summary>
/// Writes metrics as OpenTelemetry's <c>ExportMetricsServiceRequest</c> (opentelemetry-proto 1.0, in protobuf): totals
/// since the start, and summaries with the quantiles that Prometheus gets.
/// </summary>
/// <remarks>OpenTelemetry's SDK cannot send summaries; see docs/reference/dependencies.md.</remarks>
/// <param name="started">When the agent started.</param>
/// <param name="now">The time.</param>
internal sealed class OtlpMetrics(DateTimeOffset started, DateTimeOffset now)
{
    private static readonly double[] Quantiles = [0.5, 0.9, 0.99];

    private readonly List<(string Name, MetricFamily Metric, IReadOnlyList<MetricSeries> Series)> _metrics = [];

    public void Add(string name, MetricFamily metric, IReadOnlyList<MetricSeries> series) =>
        _metrics.Add((name, metric, series));

    /// <summary>Encodes the metrics as the body of an OTLP export request.</summary>
    /// <param name="resource">The OpenTelemetry resource attributes.</param>
    public byte[] ToRequest(IReadOnlyDictionary<string, string> resource)
    {
        var scope = new Otlp.ScopeMetrics
        {
            Scope = new() { Name = "praetor" },
            Metrics = { _metrics.Select(it => BuildMetric(it.Name, it.Metric, it.Series)) },
        };
        var all = new Otlp.ResourceMetrics
        {
            Resource = new() { Attributes = { ToAttributes(resource) } },
            ScopeMetrics = { scope },
        };
        return new Otlp.ExportMetricsServiceRequest { ResourceMetrics = { all } }.ToByteArray();
    }

    private Otlp.Metric BuildMetric(string name, MetricFamily family, IReadOnlyList<MetricSeries> series)
    {
        var metric = new Otlp.Metric { Name = name, Description = family.Help };
        switch (family.Kind)
        {
            case MetricKind.Gauge:
                metric.Gauge = new() { DataPoints = { series.Select(one => BuildNumberPoint(one, one.Level)) } };
                break;
            case MetricKind.Counter:
                metric.Sum = new()
                {
                    DataPoints = { series.Select(one => BuildNumberPoint(one, one.Sum)) },
                    AggregationTemporality = Otlp.AggregationTemporality.Cumulative,
                    IsMonotonic = true,
                };
                break;
            case MetricKind.Sample:
                metric.Summary = new() { DataPoints = { series.Select(BuildSummary) } };
                break;
        }

        return metric;
    }

    private Otlp.NumberDataPoint BuildNumberPoint(MetricSeries series, double value) =>
        new()
        {
            StartTimeUnixNano = ToNanoseconds(started),
            TimeUnixNano = ToNanoseconds(now),
            AsDouble = value,
            Attributes = { ToAttributes(series.Labels) },
        };

    private Otlp.SummaryDataPoint BuildSummary(MetricSeries series)
    {
        var values = series.Interval.RecentValues();
        var point = new Otlp.SummaryDataPoint
        {
            StartTimeUnixNano = ToNanoseconds(started),
            TimeUnixNano = ToNanoseconds(now),
            Count = (ulong)series.Count,
            Sum = series.Sum,
            Attributes = { ToAttributes(series.Labels) },
        };
        foreach (var quantile in values.Total > 0 ? Quantiles : [])
        {
            point.QuantileValues.Add(
                new Otlp.ValueAtQuantile { Quantile = quantile, Value = values.Quantile(quantile) }
            );
        }

        return point;
    }

    private static IEnumerable<Otlp.KeyValue> ToAttributes(IEnumerable<KeyValuePair<string, string>> attributes) =>
        attributes.Select(static pair => new Otlp.KeyValue
        {
            Key = pair.Key,
            Value = new() { StringValue = pair.Value },
        });

    private static ulong ToNanoseconds(DateTimeOffset time) => (ulong)(time - DateTimeOffset.UnixEpoch).Ticks * 100;
}
