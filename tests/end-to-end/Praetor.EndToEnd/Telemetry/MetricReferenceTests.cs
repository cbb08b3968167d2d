using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;
using Praetor.TestKit.Documentation;

namespace Praetor.EndToEnd.Telemetry;

/// <summary>Generates docs/reference/metrics.md from what a server and a client agent report to Prometheus.</summary>
public sealed partial class MetricReferenceTests
{
    private const string Introduction = """
        <!-- Generated from running agents. Do not edit. To update it, run MetricReferenceTests of Praetor.EndToEnd with PRAETOR_WRITE_DOCS=1. -->

        # Metrics

        This page lists the metrics that agents report at `/v1/agent/metrics?format=prometheus`. To collect them, follow [Monitor a cluster with Prometheus](../howto/monitor-with-prometheus.md).
        The [built-in proxy](../howto/run-the-built-in-proxy.md) reports its own metrics. If you have dashboards for Consul, also read the [differences from Consul](../compatibility/metrics.md).

        - A **counter** is a total that only increases. A **gauge** is a current value.
        - A **summary** reports the quantiles 0.5, 0.9 and 0.99, a `_sum` and a `_count`. Its durations are in milliseconds, unless the name has another unit.
        - The names on this page assume the default `telemetry.metrics_prefix`, and `telemetry.disable_hostname = true`.
        - In JSON, in statsd and in `telemetry.prefix_filter`, dots separate the parts of a name. For example, `consul_raft_commitTime` is `consul.raft.commitTime`.
        - The `consul_host_` metrics need `telemetry.enable_host_metrics`.

        The following metrics appear only when they are first needed, and are not in the tables:

        - `consul_serf_events_NAME` counts the gossip events that have this name.
        - `consul_fsm_federation_state_DATACENTER` is the time to apply a change of that datacenter's federation state.
        - `consul_raft_logstore_verifier_ranges_verified`, `_read_checksum_failures` and `_write_checksum_failures` count the results of `raft_logstore.verification`.
        - `consul_praetor_traces_dropped` counts the spans that were dropped because the OpenTelemetry collector was slow or unreachable.

        """;

    // A metric belongs to the first section that lists the first word of its name.
    private static readonly (string Title, string Words)[] Sections =
    [
        ("Raft and leadership", "raft autopilot leader server fsm"),
        ("Catalog, KV store and sessions", "catalog state kvs txn session prepared"),
        ("HTTP, DNS and the agent cache", "api client dns cache"),
        ("RPC and gRPC", "rpc grpc"),
        ("Gossip", "memberlist members serf"),
        ("ACLs", "acl"),
        ("Service mesh and peering", "config federation intention mesh peering xds"),
        ("Metrics that only Praetor has", "praetor"),
        ("Process and host", "agent version process runtime go host"),
    ];

    [Fact]
    public async Task The_reference_lists_what_agents_report()
    {
        await using var server = new AgentProcess(static _ => new JsonObject
        {
            ["telemetry"] = Telemetry(),
            ["ports"] = new JsonObject { ["grpc"] = Ports.Free() },
        });
        await using var client = new AgentProcess(_ => new JsonObject
        {
            ["telemetry"] = Telemetry(),
            ["server"] = false,
            ["bootstrap_expect"] = 0,
            ["node_name"] = "beta",
            ["retry_join"] = new JsonArray($"127.0.0.1:{server.SerfLanPort}"),
        });
        await server.StartAsync();
        await client.StartAsync();

        var metrics = (await ReadAsync(server)).Union(await ReadAsync(client));
        var sections = metrics
            .OrderBy(it => it.Name, StringComparer.Ordinal)
            .ToLookup(
                FindSection,
                it => $"| `{it.Name}` | {it.Type} | {ReferencePage.ToMarkdown(it.Help).TrimEnd('.')}. |\n"
            );
        var tables = Sections.Select(it =>
            $"\n## {it.Title}\n\n| Metric | Type | Description |\n| --- | --- | --- |\n{string.Concat(sections[it.Title])}"
        );

        Assert.Empty(sections[null]);
        ReferencePage.Verify("metrics.md", Introduction.ReplaceLineEndings("\n") + string.Concat(tables));
    }

    private static JsonObject Telemetry() =>
        new()
        {
            ["prometheus_retention_time"] = "60s",
            ["disable_hostname"] = true,
            ["enable_host_metrics"] = true,
            ["prefix_filter"] = new JsonArray("+consul.rpc.server.call"),
        };

    private static async Task<IEnumerable<Metric>> ReadAsync(AgentProcess agent) =>
        Declaration()
            .Matches(await agent.Http.GetStringAsync("/v1/agent/metrics?format=prometheus"))
            .Select(it => new Metric(it.Groups["name"].Value, it.Groups["type"].Value, it.Groups["help"].Value))
            .Where(it => !it.Help.StartsWith("Not measured", StringComparison.Ordinal) && !Omitted().IsMatch(it.Name));

    private static string? FindSection(Metric metric)
    {
        var word = metric.Name.Split('_').First(it => it != "consul");
        return Array.Find(Sections, it => it.Words.Split(' ').Contains(word)).Title;
    }

    [GeneratedRegex(@"^# HELP (?<name>\S+) (?<help>.*)\n# TYPE \S+ (?<type>\w+)", RegexOptions.Multiline)]
    private static partial Regex Declaration();

    // Consul's second names for some metrics, and the metrics that are created on demand.
    [GeneratedRegex("^consul_(consul|serf_events|fsm_federation_state)_")]
    private static partial Regex Omitted();

    private sealed record Metric(string Name, string Type, string Help);
}
