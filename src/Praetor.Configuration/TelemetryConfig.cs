using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>Which metrics are reported, under which names, and to whom.</summary>
public sealed record TelemetryConfig
{
    /// <summary>
    /// Has one series for each method and caller: Consul reports it only where a prefix rule allows it.
    /// </summary>
    public const string PerMethodMetric = "rpc.server.call";

    public static TelemetryConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The first part of every name.</summary>
    public required string Prefix { get; init; }

    /// <summary>Whether names of gauges have the host's name after the prefix.</summary>
    public required bool NamesHost { get; init; }

    /// <summary>Prefixes of names that are reported (+) or not (-).</summary>
    public required IReadOnlyList<string> PrefixRules { get; init; }

    /// <summary>Whether metrics that match no rule are reported.</summary>
    public required bool AllowsByDefault { get; init; }

    /// <summary>
    /// How long a series without new measurements stays in the Prometheus format; the format is off if it is 0.
    /// </summary>
    public required TimeSpan PrometheusRetention { get; init; }

    /// <summary>Host and port of the statsd server; empty for none.</summary>
    public required string StatsdAddress { get; init; }

    /// <summary>Host and port of the statsite server; empty for none.</summary>
    public required string StatsiteAddress { get; init; }

    /// <summary>
    /// Host and port of the DogStatsD server, or <c>unix://</c> and the path of its socket; empty for none.
    /// </summary>
    public required string DogstatsdAddress { get; init; }

    /// <summary>The tags that are added to every DogStatsD metric.</summary>
    public required IReadOnlyList<string> DogstatsdTags { get; init; }

    /// <summary>Whether the agent starts although the DogStatsD server cannot be reached.</summary>
    public required bool RetriesFailedConnection { get; init; }

    /// <summary>Whether the host's CPU, memory and disk usage are reported too.</summary>
    public required bool MeasuresHost { get; init; }

    /// <summary>
    /// The OpenTelemetry collector that receives metrics, or null. It comes from the standard OpenTelemetry environment
    /// variables, because Consul has no key for it.
    /// </summary>
    public Uri? OtlpAddress { get; init; }

    /// <summary>
    /// Whether an external system collects this agent's metrics, possibly together with those of other agents.
    /// </summary>
    public bool HasReader =>
        PrometheusRetention > TimeSpan.Zero
        || OtlpAddress is not null
        || StatsdAddress.Length > 0
        || StatsiteAddress.Length > 0
        || DogstatsdAddress.Length > 0;

    internal static TelemetryConfig Read(ConfigReader read) =>
        new()
        {
            Prefix = read.Get(TelemetryKeys.MetricsPrefix),
            NamesHost = !read.Get(TelemetryKeys.DisableHostname),
            PrefixRules = read.Get(TelemetryKeys.PrefixFilter),
            AllowsByDefault = read.Get(TelemetryKeys.FilterDefault),
            PrometheusRetention = read.Get(TelemetryKeys.PrometheusRetentionTime).ToTimeSpan(),
            MeasuresHost = read.Get(TelemetryKeys.EnableHostMetrics),
            StatsdAddress = read.Get(TelemetryKeys.StatsdAddress),
            StatsiteAddress = read.Get(TelemetryKeys.StatsiteAddress),
            DogstatsdAddress = read.Get(TelemetryKeys.DogstatsdAddress),
            DogstatsdTags = read.Get(TelemetryKeys.DogstatsdTags),
            RetriesFailedConnection = read.Get(TelemetryKeys.RetryFailedConnection),
        };
}
