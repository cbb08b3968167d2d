using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>Which metrics are reported, under which names, and to whom.</summary>
public sealed partial record TelemetryConfig
{
    /// <summary>
    /// Has one series for each method and caller: Consul reports it only where a prefix rule allows it.
    /// </summary>
    public const string PerMethodMetric = "rpc.server.call";

    public static TelemetryConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Whether names of gauges have the host's name after the prefix.</summary>
    public required bool NamesHost { get; init; }

    /// <summary>
    /// How long a series without new measurements stays in the Prometheus format; the format is off if it is 0.
    /// </summary>
    public required TimeSpan PrometheusRetention { get; init; }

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
        new(read)
        {
            NamesHost = !read.Get(TelemetryKeys.DisableHostname),
            PrometheusRetention = read.Get(TelemetryKeys.PrometheusRetentionTime).ToTimeSpan(),
        };
}
