using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Clients;

/// <summary>
/// Goal: a monitoring system finds what it has to scrape in the catalog, and stops when it is gone. Method: the targets
/// are two services whose metrics are the agent's own, since those also have to be readable for it.
/// </summary>
public sealed class VictoriaMetricsTests
{
    [Fact]
    public async Task Targets_follow_the_healthy_services_of_the_catalog()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject
        {
            ["telemetry"] = new JsonObject { ["prometheus_retention_time"] = "60s", ["disable_hostname"] = true },
        });
        await agent.StartAsync();
        using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{Ports.Free()}") };
        await using var monitoring = StartMonitoring(agent, http.BaseAddress.Port);
        await RegisterAsync(agent, "first");
        await RegisterAsync(agent, "second");

        await ScrapesAsync(http, "first up", "second up");
        await MeasuresAsync(http, "consul_members_servers", "first", "second");

        await agent.PutAsync("/v1/agent/check/fail/service:second", "");
        await ScrapesAsync(http, "first up");
        await agent.PutAsync("/v1/agent/check/pass/service:second", "");
        await agent.PutAsync("/v1/agent/service/deregister/first", "");
        await ScrapesAsync(http, "second up");
    }

    private static Program StartMonitoring(AgentProcess agent, int port)
    {
        var file = Path.Combine(agent.DirectoryPath, "scrape.yml");
        File.WriteAllText(
            file,
            $"""
            scrape_configs:
            - job_name: estate
              scrape_interval: 1s
              params:
                format: [prometheus]
              consul_sd_configs:
              - server: 127.0.0.1:{agent.HttpPort}
                tags: [metrics]
              relabel_configs:
              - source_labels: [__meta_consul_health]
                regex: passing
                action: keep
              - source_labels: [__meta_consul_service_metadata_metrics_path]
                target_label: __metrics_path__
              - source_labels: [__meta_consul_service_id]
                target_label: instance
            """
        );
        return Program.Start(
            "victoria-metrics",
            [
                $"-httpListenAddr=127.0.0.1:{port}",
                $"-storageDataPath={Path.Combine(agent.DirectoryPath, "metrics")}",
                $"-promscrape.config={file}",
                "-promscrape.consulSDCheckInterval=1s",
                "-search.latencyOffset=0s",
            ]
        );
    }

    private static Task RegisterAsync(AgentProcess agent, string id) =>
        agent.PutAsync(
            "/v1/agent/service/register",
            $$"""
            {
              "Name": "shop", "ID": "{{id}}", "Address": "127.0.0.1", "Port": {{agent.HttpPort}}, "Tags": ["metrics"],
              "Meta": { "metrics_path": "/v1/agent/metrics" }, "Check": { "TTL": "1h", "Status": "passing" }
            }
            """
        );

    private static Task ScrapesAsync(HttpClient http, params string[] targets) =>
        FindsAsync(
            http,
            "/api/v1/targets?state=active",
            static response => response["activeTargets"],
            static target => $"{target["labels"]!["instance"]} {target["health"]}",
            targets
        );

    private static Task MeasuresAsync(HttpClient http, string metric, params string[] instances) =>
        FindsAsync(
            http,
            $"/api/v1/query?nocache=1&query={metric}",
            static response => response["result"],
            static series => $"{series["metric"]!["instance"]}",
            instances
        );

    private static Task FindsAsync(
        HttpClient http,
        string path,
        Func<JsonNode, JsonNode?> list,
        Func<JsonNode, string> describe,
        IEnumerable<string> wanted
    )
    {
        var text = string.Join(", ", wanted);
        return Eventually.HoldsAsync(
            $"{path} shows {text}",
            async () =>
            {
                var response = JsonNode.Parse(await http.GetStringAsync(path))!["data"]!;
                return string.Join(
                    ", ",
                    list(response)!.AsArray().Select(each => describe(each!)).Order(StringComparer.Ordinal)
                );
            },
            found => found == text
        );
    }
}
