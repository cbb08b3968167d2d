using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Telemetry;

/// <summary>What a server and a client agent report to Prometheus.</summary>
public sealed partial class PrometheusTests : IAsyncLifetime
{
    private readonly AgentProcess _server = new(static _ => new JsonObject { ["telemetry"] = Settings() });
    private readonly AgentProcess _client;

    public PrometheusTests() =>
        _client = new AgentProcess(_ => new JsonObject
        {
            ["telemetry"] = Settings(),
            ["server"] = false,
            ["bootstrap_expect"] = 0,
            ["node_name"] = "beta",
            ["retry_join"] = new JsonArray($"127.0.0.1:{_server.SerfLanPort}"),
        });

    public async ValueTask InitializeAsync()
    {
        await _server.StartAsync();
        await _client.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await _server.DisposeAsync();
    }

    /// <summary>promtool also objects to names that Consul has given; only errors of the format are ours.</summary>
    [Fact]
    public async Task Prometheus_own_tool_reads_the_format()
    {
        foreach (var agent in new[] { _server, _client })
        {
            var file = Path.Combine(agent.DirectoryPath, "metrics.txt");
            await File.WriteAllTextAsync(file, await ReadAsync(agent));
            await using var check = Program.Start("sh", ["-c", $"promtool check metrics < '{file}'"]);
            await check.ExitedAsync(TimeSpan.FromSeconds(30));

            // 0: no objection. 3: objections to names.
            Assert.True(check.ExitCode is 0 or 3, $"{check.ExitCode}: {check.Errors}{check.Output}");
        }
    }

    /// <summary>
    /// Names of Consul's that are listed without a measurement belong to features that this program does not have.
    /// </summary>
    [Fact]
    public async Task Agents_report_metrics_for_their_activities()
    {
        string[] absent =
        [
            "acl_",
            "cache_connect_ca_root_",
            "leader_replication_acl_",
            "leader_replication_namespaces_",
            "leaf_certs_",
            "mesh_",
            "peering_",
            "xds_",
        ];
        var unmeasured = (await UnmeasuredAsync(_server)).Intersect(await UnmeasuredAsync(_client));
        Assert.Equal([], unmeasured.Where(name => !absent.Any(it => name.StartsWith(it, StringComparison.Ordinal))));

        static async Task<IEnumerable<string>> UnmeasuredAsync(AgentProcess agent) =>
            Help()
                .Matches(await ReadAsync(agent))
                .Where(static help => help.Groups[2].Value.Contains("lacks the feature", StringComparison.Ordinal))
                // Some have a second name, with another "consul" in it.
                .Select(static help => help.Groups[1].Value.Replace("consul_", "", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_dashboard_shows_only_what_agents_measure()
    {
        var measured = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var agent in new[] { _server, _client })
        {
            measured.UnionWith(
                Help()
                    .Matches(await ReadAsync(agent))
                    .Where(static help => !help.Groups[2].Value.StartsWith("Not measured", StringComparison.Ordinal))
                    .Select(static help => help.Groups[1].Value)
            );
        }

        var status = await _server.Http.GetStringAsync("/v1/praetor/status?format=prometheus");
        measured.UnionWith(Help().Matches(status).Select(static help => help.Groups[1].Value));

        var dashboard = JsonNode.Parse(
            await File.ReadAllTextAsync(Path.Combine(Repository.Root, "deploy/grafana/praetor.json"))
        )!;
        var shown = dashboard["panels"]!
            .AsArray()
            .SelectMany(static panel => panel!["targets"]?.AsArray() ?? [])
            .SelectMany(static target => Name().Matches(target!["expr"]!.GetValue<string>()))
            .Select(static name => name.Value)
            .ToHashSet(StringComparer.Ordinal);

        Assert.NotEmpty(shown);
        var missing = shown.Where(name => !measured.Contains(name) && !measured.Contains(Suffix().Replace(name, "")));
        Assert.Equal([], missing);
    }

    private static JsonObject Settings() =>
        new() { ["prometheus_retention_time"] = "60s", ["disable_hostname"] = true };

    private static Task<string> ReadAsync(AgentProcess agent) =>
        agent.Http.GetStringAsync("/v1/agent/metrics?format=prometheus");

    [GeneratedRegex(@"^# HELP (\S+) (.*)$", RegexOptions.Multiline)]
    private static partial Regex Help();

    [GeneratedRegex(@"\b(consul|praetor|process|go)_[A-Za-z0-9_:]+")]
    private static partial Regex Name();

    [GeneratedRegex("_(sum|count|bucket)$")]
    private static partial Regex Suffix();
}
