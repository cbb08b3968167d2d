using System.Globalization;
using System.Text;

namespace Praetor.Agent.Telemetry;

/// <summary>Writes metrics in the text format of Prometheus, version 0.0.4.</summary>
internal sealed class PrometheusText
{
    /// <summary>The quantiles that Consul reports.</summary>
    private static readonly (double Part, string Label)[] Quantiles =
    [
        (0.5, "quantile=\"0.5\""),
        (0.9, "quantile=\"0.9\""),
        (0.99, "quantile=\"0.99\""),
    ];

    private readonly StringBuilder _text = new();

    /// <summary>Appends a metric with its series.</summary>
    /// <param name="name">The whole name, with dots.</param>
    /// <param name="metric">The metric.</param>
    /// <param name="series">The series to report.</param>
    public void Add(string name, MetricFamily metric, IEnumerable<MetricSeries> series)
    {
        var flat = SanitizeName(name);
        Declare(flat, FormatType(metric.Kind), metric.Help.Length > 0 ? metric.Help : name);
        foreach (var one in series)
        {
            var labels = one.Labels.Count > 0 ? FormatLabels(one) : "";
            switch (metric.Kind)
            {
                case MetricKind.Gauge:
                    Append(flat, "", labels, one.Level);
                    break;
                case MetricKind.Counter:
                    Append(flat, "", labels, metric.IsOfProcess ? one.Level : one.Sum);
                    break;
                case MetricKind.Sample:
                    AppendSummary(flat, labels, one);
                    break;
            }
        }
    }

    /// <summary>
    /// Appends the samples of a declared metric that has no instrument. The labels come from <see cref="FormatLabel"/>.
    /// </summary>
    public void AddSamples(string name, IEnumerable<(string Labels, double Value)> series)
    {
        foreach (var (labels, value) in series)
        {
            Append(name, "", labels, value);
        }
    }

    public static string FormatLabel(string name, string text) => $"{name}=\"{Escaped(text, quotes: true)}\"";

    public override string ToString() => _text.ToString();

    public void Declare(string name, string type, string help)
    {
        _text.Append("# HELP ").Append(name).Append(' ').Append(Escaped(help, quotes: false)).Append('\n');
        _text.Append("# TYPE ").Append(name).Append(' ').Append(type).Append('\n');
    }

    private void AppendSummary(string name, string labels, MetricSeries series)
    {
        var values = series.Interval.RecentValues();
        foreach (var (part, label) in Quantiles)
        {
            Append(name, "", labels.Length > 0 ? $"{labels},{label}" : label, values.Quantile(part));
        }

        Append(name, "_sum", labels, series.Sum);
        Append(name, "_count", labels, series.Count);
    }

    private void Append(string name, string suffix, string labels, double value)
    {
        _text.Append(name).Append(suffix);
        if (labels.Length > 0)
        {
            _text.Append('{').Append(labels).Append('}');
        }

        _text.Append(' ').Append(FormatValue(value)).Append('\n');
    }

    private static string FormatLabels(MetricSeries series) =>
        string.Join(',', series.Labels.Select(static it => FormatLabel(SanitizeName(it.Key), it.Value)));

    private static string FormatType(MetricKind kind) =>
        kind switch
        {
            MetricKind.Counter => "counter",
            MetricKind.Sample => "summary",
            _ => "gauge",
        };

    /// <summary>
    /// Replaces invalid characters with underscores, as Consul does. Colons, which occur in event names, are valid.
    /// </summary>
    private static string SanitizeName(string name) =>
        string.Create(
            name.Length,
            name,
            static (flat, source) =>
            {
                for (var at = 0; at < flat.Length; at++)
                {
                    var isValid = at == 0 ? char.IsAsciiLetter(source[at]) : char.IsAsciiLetterOrDigit(source[at]);
                    flat[at] = isValid || source[at] == ':' ? source[at] : '_';
                }
            }
        );

    private static string Escaped(string text, bool quotes)
    {
        var escaped = text.Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal);
        return quotes ? escaped.Replace("\"", "\\\"", StringComparison.Ordinal) : escaped;
    }

    public static string FormatValue(double value) =>
        value switch
        {
            double.NaN => "NaN",
            double.PositiveInfinity => "+Inf",
            double.NegativeInfinity => "-Inf",
            _ => value.ToString("R", CultureInfo.InvariantCulture),
        };
}
