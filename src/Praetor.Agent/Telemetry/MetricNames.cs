using Praetor.Configuration;

namespace Praetor.Agent.Telemetry;

/// <summary>Builds the full names of metrics, and applies the prefix filter.</summary>
internal sealed class MetricNames
{
    // Consul also reports the metrics below under their legacy names, which have a second "consul." prefix.
    private const string OldPrefix = "consul.";
    private static readonly string[] Renamed =
    [
        "cache.",
        "fsm.ca",
        "fsm.intention",
        "intention.apply",
        "members.",
        "peering.",
        "state.",
    ];

    private readonly string _prefix;
    private readonly string _gaugePrefix;
    private readonly PrefixFilter _filter;

    /// <param name="config">The configuration.</param>
    public MetricNames(TelemetryConfig config, string hostName)
    {
        _prefix = config.Prefix.Length > 0 ? config.Prefix + "." : "";
        // As in Consul, the host name is needed only if a sink collects the metrics of many agents.
        _gaugePrefix =
            config is { NamesHost: true, HasReader: true } && hostName.Length > 0 ? $"{_prefix}{hostName}." : _prefix;
        _filter = new PrefixFilter(
            config.PrefixRules,
            config.AllowsByDefault,
            [_prefix + TelemetryConfig.PerMethodMetric]
        );
    }

    /// <summary>Whether the prefix filter allows this full metric name.</summary>
    public bool Allows(string name) => _filter.Allows(name);

    /// <summary>The full names of a metric that the filter allows.</summary>
    /// <param name="metric">The metric.</param>
    /// <param name="withHost">Whether gauge names keep the host name. The filter always sees the host name.</param>
    public IEnumerable<string> Get(MetricFamily metric, bool withHost = true)
    {
        var length = metric.Kind == MetricKind.Gauge ? _gaugePrefix.Length : _prefix.Length;
        return All(metric).Where(Allows).Select(name => withHost ? name : _prefix + name[length..]);
    }

    /// <summary>
    /// The full names of a metric before filtering. Empty for process metrics, and for the opt-in per-method metric
    /// unless it is enabled.
    /// </summary>
    public IReadOnlyList<string> All(MetricFamily metric)
    {
        var prefix = metric.Kind == MetricKind.Gauge ? _gaugePrefix : _prefix;
        if (
            metric.IsOfProcess
            || (metric.Name == TelemetryConfig.PerMethodMetric && !Allows(prefix + TelemetryConfig.PerMethodMetric))
        )
        {
            return [];
        }

        if (Array.Exists(Renamed, it => metric.Name.StartsWith(it, StringComparison.Ordinal)))
        {
            return [prefix + metric.Name, prefix + OldPrefix + metric.Name];
        }

        return [prefix + metric.Name];
    }
}
