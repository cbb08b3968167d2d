using Praetor.Configuration;

namespace Praetor.Agent.Telemetry;

/// <summary>The names under which metrics are reported, and which are not reported.</summary>
internal sealed class MetricNames
{
    // Consul reports these a second time, under the names of old versions: with another "consul." before them.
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
    /// <param name="hostName">The name of this machine.</param>
    public MetricNames(TelemetryConfig config, string hostName)
    {
        _prefix = config.Prefix.Length > 0 ? config.Prefix + "." : "";
        // As in Consul: only where a server collects the metrics of many agents does it need the name.
        _gaugePrefix =
            config is { NamesHost: true, HasReader: true } && hostName.Length > 0 ? $"{_prefix}{hostName}." : _prefix;
        _filter = new PrefixFilter(
            config.PrefixRules,
            config.AllowsByDefault,
            [_prefix + TelemetryConfig.PerMethodMetric]
        );
    }

    /// <summary>Whether the configuration lets a metric with this whole name be reported.</summary>
    public bool Allows(string name) => _filter.Allows(name);

    /// <summary>The whole names of a metric that are reported.</summary>
    /// <param name="metric">The metric.</param>
    /// <param name="withHost">Whether the reader needs the machine's name; the filter always sees it.</param>
    public IEnumerable<string> Of(MetricFamily metric, bool withHost = true)
    {
        var length = metric.Kind == MetricKind.Gauge ? _gaugePrefix.Length : _prefix.Length;
        return All(metric).Where(Allows).Select(name => withHost ? name : _prefix + name[length..]);
    }

    /// <summary>
    /// The whole names of a metric, whether they are reported or not; none for the one that must be asked for, unless
    /// it is.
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
