namespace Praetor.Agent.Telemetry;

/// <summary>What an agent measured in an interval. Each list is ordered by name and labels.</summary>
/// <param name="Began">When the interval began: a multiple of its length.</param>
/// <param name="Gauges">The gauge values at the end of the interval.</param>
public sealed record MetricReport(
    DateTimeOffset Began,
    TimeSpan Length,
    IReadOnlyList<GaugeReading> Gauges,
    IReadOnlyList<TallyReading> Counters,
    IReadOnlyList<TallyReading> Samples
);

/// <summary>The value of one gauge series.</summary>
/// <param name="Name">The whole name, with prefix.</param>
public sealed record GaugeReading(string Name, IReadOnlyList<KeyValuePair<string, string>> Labels, double Level);

/// <summary>What a counter or a sample measured.</summary>
/// <param name="Name">The whole name, with prefix.</param>
public sealed record TallyReading(string Name, IReadOnlyList<KeyValuePair<string, string>> Labels, Tally Tally);
