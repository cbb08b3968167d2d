using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>telemetry</c>.</summary>
internal static class TelemetryKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<TelemetryConfig>("Prefix")]
    public static readonly ConfigKey<string> MetricsPrefix = Keys.Text(
            "telemetry.metrics_prefix",
            "consul",
            "The prefix of the metric names."
        )
        .Explain("An empty value means no prefix.")
        .HasEffect();

    public static readonly ConfigKey<bool> DisableHostname = Keys.Bool(
            "telemetry.disable_hostname",
            false,
            "Omits the host name from the names of gauges."
        )
        .HasEffect();

    [Setting<TelemetryConfig>("PrefixRules")]
    public static readonly ConfigKey<IReadOnlyList<string>> PrefixFilter = Keys.List(
            "telemetry.prefix_filter",
            "Prefixes of metric names to include (+) or exclude (-), such as -consul.raft."
        )
        .Reloads()
        .HasEffect();

    [Setting<TelemetryConfig>("AllowsByDefault")]
    public static readonly ConfigKey<bool> FilterDefault = Keys.Bool(
            "telemetry.filter_default",
            true,
            "Reports the metrics that match no rule of telemetry.prefix_filter."
        )
        .HasEffect();

    [Setting<TelemetryConfig>]
    public static readonly ConfigKey<string> StatsdAddress = Keys.Text(
            "telemetry.statsd_address",
            "",
            "The host:port of a statsd server to which the agent sends metrics over UDP."
        )
        .HasEffect();

    [Setting<TelemetryConfig>]
    public static readonly ConfigKey<string> StatsiteAddress = Keys.Text(
            "telemetry.statsite_address",
            "",
            "The host:port of a statsite server to which the agent sends metrics over TCP."
        )
        .HasEffect();

    [Setting<TelemetryConfig>]
    public static readonly ConfigKey<string> DogstatsdAddress = Keys.Text(
            "telemetry.dogstatsd_addr",
            "",
            "The host:port or unix:// socket of a DogStatsD server to which the agent sends metrics."
        )
        .HasEffect();

    [Setting<TelemetryConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> DogstatsdTags = Keys.List(
            "telemetry.dogstatsd_tags",
            "Tags, as name:value, that the agent adds to every metric that it sends to DogStatsD."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> PrometheusRetentionTime = Keys.Duration(
            "telemetry.prometheus_retention_time",
            "0s",
            "How long the agent keeps reporting a metric to Prometheus after its last update. 0 disables the "
                + "Prometheus format."
        )
        .HasEffect();

    [Setting<TelemetryConfig>("RetriesFailedConnection")]
    public static readonly ConfigKey<bool> RetryFailedConnection = Keys.Bool(
            "telemetry.retry_failed_connection",
            true,
            "Lets the agent start and keep retrying if the DogStatsD server cannot be reached."
        )
        .HasEffect();

    [Setting<TelemetryConfig>("MeasuresHost")]
    public static readonly ConfigKey<bool> EnableHostMetrics = Keys.Bool(
            "telemetry.enable_host_metrics",
            false,
            "Also reports the CPU, memory and disk usage of the host."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> DisablePerTenancyUsage = Keys.Bool(
        "telemetry.disable_per_tenancy_usage_metrics",
        false,
        "Ignored. Praetor has no namespaces or partitions."
    );

    public static readonly ConfigKey<string> CirconusApiApp = Keys.Text(
        "telemetry.circonus_api_app",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusApiToken = Keys.Text(
            "telemetry.circonus_api_token",
            "",
            "Ignored. Praetor does not support Circonus."
        )
        .Secret();

    public static readonly ConfigKey<string> CirconusApiUrl = Keys.Text(
        "telemetry.circonus_api_url",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusBrokerId = Keys.Text(
        "telemetry.circonus_broker_id",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusBrokerSelectTag = Keys.Text(
        "telemetry.circonus_broker_select_tag",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusCheckDisplayName = Keys.Text(
        "telemetry.circonus_check_display_name",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusCheckForceMetricActivation = Keys.Text(
        "telemetry.circonus_check_force_metric_activation",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusCheckId = Keys.Text(
        "telemetry.circonus_check_id",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusCheckInstanceId = Keys.Text(
        "telemetry.circonus_check_instance_id",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusCheckSearchTag = Keys.Text(
        "telemetry.circonus_check_search_tag",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusCheckTags = Keys.Text(
        "telemetry.circonus_check_tags",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusSubmissionInterval = Keys.Text(
        "telemetry.circonus_submission_interval",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<string> CirconusSubmissionUrl = Keys.Text(
        "telemetry.circonus_submission_url",
        "",
        "Ignored. Praetor does not support Circonus."
    );

    public static readonly ConfigKey<ObjectNode> Certificate = Keys.Opaque(
        "telemetry.certificate",
        "Ignored. You cannot configure the metrics about certificates in Praetor."
    );

    public static KeyGroup Group => Keys;
}
