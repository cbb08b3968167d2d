namespace Praetor.Agent.Telemetry;

/// <summary>What was measured since the last time it was sent.</summary>
/// <param name="Labels">The labels of the series.</param>
/// <param name="Level">The value of a gauge.</param>
/// <param name="Tally">The statistics of a counter or a sample.</param>
/// <param name="Values">The distribution of a sample.</param>
internal sealed record MetricChange(
    MetricFamily Metric,
    IReadOnlyList<KeyValuePair<string, string>> Labels,
    double Level,
    Tally Tally,
    ValueCounts Values
);
