using System.Text;
using Praetor.Agent.Telemetry;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Model.Summaries;

namespace Praetor.Agent.Diagnosis;

/// <summary>Writes the status of a datacenter as the metrics of docs/reference/alerts.md. Pure.</summary>
/// <remarks>
/// These metrics are not instruments of <see cref="AgentTelemetry"/>. Instruments would show service names to every
/// token with <c>agent:read</c>, and would keep a series for a while after its finding has disappeared.
/// </remarks>
internal sealed class StatusMetrics
{
    // Twice the length of a DNS label. Longer names are cut, because clients choose them.
    private const int LabelLengthMax = 128;

    private readonly PrometheusText _text = new();
    private readonly string _datacenter;

    private StatusMetrics(string datacenter) => _datacenter = datacenter;

    public static bool HasLeader(ClusterStatus status) => (status.Agents ?? []).Any(static it => it.Leader);

    public static string Format(ClusterStatus status, CatalogSummary catalog, CallTotalsReply calls)
    {
        var metrics = new StatusMetrics(status.Datacenter);
        metrics.AddFindings(status);
        metrics.AddDisks(status);
        metrics.AddServices(catalog);
        metrics.AddCalls(calls);
        return metrics._text.ToString();
    }

    private void AddFindings(ClusterStatus status)
    {
        var hasLeader = HasLeader(status);
        Add("has_leader", "1 if the datacenter has a leader, otherwise 0.", [Series(hasLeader ? 1 : 0)]);

        // A server that is cut off has an outdated catalog, which must not keep the alert of a repaired service firing.
        Add(
            "findings",
            "The number of findings of praetor status.",
            from it in status.Findings ?? []
            where hasLeader || (it.Service.Length == 0 && it.Cause is null)
            let isFaultyServer = it.Kind == FindingKinds.ServerFaulty
            select Series(
                1,
                ("kind", it.Kind),
                ("severity", it.Severity),
                ("server", isFaultyServer ? it.Node : ""),
                ("fault", isFaultyServer ? it.Detail : ""),
                ("service_name", it.Service),
                ("source", it.Source)
            )
        );
    }

    private void AddDisks(ClusterStatus status) =>
        Add(
            "server_disk_free_bytes",
            "The free space for the data directory of a server.",
            from it in status.Agents ?? []
            let report = it.Report ?? AgentReport.Empty
            where it.Server && report.DiskBytes > 0
            select Series(report.DiskBytesFree, ("server", it.Node))
        );

    private void AddServices(CatalogSummary catalog)
    {
        var rows = (catalog.Services ?? []).Where(static it => it.SidecarOf.Length == 0).ToList();
        Add(
            "service_instances",
            "The number of instances of a service that have a health status.",
            from row in rows
            from it in ByStatus(row.Instances)
            select Series(it.Count, ("service_name", row.Name), ("status", it.Status))
        );
        Add(
            "services_omitted",
            "The number of services that have no series because there are too many services.",
            [Series(ByStatus(catalog.ServiceCounts).Sum(static it => it.Count) - rows.Count)]
        );
    }

    private static (string Status, int Count)[] ByStatus(StateCounts counts) =>
        [
            (HealthStatus.Passing, counts.Passing),
            (HealthStatus.Warning, counts.Warning),
            (HealthStatus.Critical, counts.Critical),
            ("maintenance", counts.Maintenance),
        ];

    /// <summary>Every outcome has a series at once, because Prometheus ignores a counter's first value.</summary>
    private void AddCalls(CallTotalsReply calls)
    {
        _text.Declare("praetor_mesh_calls_total", "counter", "HTTP requests and TCP connections, by their outcome.");
        AddSamples(
            "mesh_calls_total",
            from total in calls.Totals ?? []
            from it in CallOutcomes.All.Zip(total.Outcomes ?? [])
            select Series(it.Second, [.. Describe(total), ("outcome", it.First)])
        );
        AddResponseTimes([.. (calls.Totals ?? []).Where(static it => it.Buckets is not null)]);
        Add(
            "mesh_pairs_omitted",
            "The number of pairs of services, for each reporter, that have no series because there are too many.",
            [Series(calls.Omitted)]
        );
    }

    private void AddResponseTimes(List<CallTotal> totals)
    {
        const string Name = "mesh_response_seconds";
        _text.Declare($"praetor_{Name}", "histogram", "The time to the response of HTTP requests that have passed.");
        AddSamples(
            $"{Name}_bucket",
            from total in totals
            from bound in CallCount.BucketSeconds.Index()
            let count = (total.Buckets ?? []).Take(bound.Index + 1).Sum()
            select Series(count, [.. Describe(total), ("le", PrometheusText.FormatValue(bound.Item))])
        );
        AddSamples($"{Name}_sum", totals.Select(it => Series(it.Seconds, Describe(it))));
        AddSamples($"{Name}_count", totals.Select(it => Series((it.Buckets ?? []).Sum(), Describe(it))));
    }

    private static (string Name, string Text)[] Describe(CallTotal total) =>
        [
            ("service_name", total.Destination),
            ("source", total.Source),
            ("reporter", total.IsInbound ? "destination" : "source"),
        ];

    private void Add(string name, string help, IEnumerable<(string Labels, double Value)> series)
    {
        _text.Declare($"praetor_{name}", "gauge", help);
        AddSamples(name, series);
    }

    /// <summary>Sums the values that have the same labels, because Prometheus rejects a repeated series.</summary>
    private void AddSamples(string name, IEnumerable<(string Labels, double Value)> series) =>
        _text.AddSamples(
            $"praetor_{name}",
            series
                .GroupBy(static it => it.Labels, StringComparer.Ordinal)
                .Select(static same => (same.Key, same.Sum(static it => it.Value)))
        );

    private (string Labels, double Value) Series(double value, params (string Name, string Text)[] labels)
    {
        var written =
            from label in labels.Prepend((Name: "datacenter", Text: _datacenter))
            where label.Text.Length > 0
            select PrometheusText.FormatLabel(label.Name, Shortened(label.Text));
        return (string.Join(',', written), value);
    }

    /// <summary>Also replaces invalid Unicode, for which Prometheus would reject the whole response.</summary>
    private static string Shortened(string text) =>
        text.Length <= LabelLengthMax && Ascii.IsValid(text)
            ? text
            : string.Concat(text.EnumerateRunes().Take(LabelLengthMax));
}
