using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Telemetry;

/// <summary>The way of a request through two agents, as a collector of OpenTelemetry sees it.</summary>
public sealed class TraceTests : IAsyncLifetime
{
    private const string Trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    private const string Parent = "00f067aa0ba902b7";

    private readonly TraceCollector _collector = new();
    private readonly AgentProcess _server = new();
    private readonly AgentProcess _client;

    public TraceTests() =>
        _client = new AgentProcess(_ => new JsonObject
        {
            ["server"] = false,
            ["bootstrap_expect"] = 0,
            ["node_name"] = "beta",
            ["retry_join"] = new JsonArray($"127.0.0.1:{_server.SerfLanPort}"),
        });

    public async ValueTask InitializeAsync()
    {
        var endpoint = $"OTEL_EXPORTER_OTLP_ENDPOINT={_collector.Address}";
        await _server.StartAsync("env", endpoint);
        await _client.StartAsync("env", endpoint);
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await _server.DisposeAsync();
        await _collector.DisposeAsync();
    }

    [Fact]
    public async Task Write_on_a_client_agent_is_one_trace_down_to_the_log()
    {
        await RequestAsync(HttpMethod.Put, "/v1/kv/a", "01");

        var spans = await _collector.WaitForSpansAsync(Trace, count: 7);

        Assert.Equal(
            [
                "beta: PUT /v1/kv/ (2)",
                "beta: KVS.Apply (3)",
                "alpha: KVS.Apply (2)",
                "alpha: raft.propose (1)",
                "alpha: raft.append (1)",
                "alpha: raft.commit (1)",
                "alpha: raft.apply (1)",
            ],
            spans
                .OrderBy(Depth)
                .ThenBy(static span => span.Ended)
                .Select(static span => $"{span.Node}: {span.Name} ({span.Kind})")
        );
        Assert.Equal([1, 2, 3, 4, 5, 5, 5], spans.Select(Depth).Order());
        Assert.All(spans, static span => Assert.True(span.Began <= span.Ended));
        Assert.Equal("200", spans.Single(static span => span.Parent == Parent).Attributes["http.response.status_code"]);

        int Depth(CollectedSpan span) =>
            span.Parent == Parent ? 1 : 1 + Depth(spans.Single(other => other.Id == span.Parent));
    }

    [Fact]
    public async Task Dns_query_is_a_trace_of_its_own()
    {
        Assert.Equal(["127.0.0.1"], await Dig.ShortAsync(_client.DnsPort, "alpha.node.consul", "A"));

        var query = await _collector.SpanAsync("DNS A");
        Assert.NotNull(query);
        Assert.Equal(("beta", ""), (query.Node, query.Parent));
        Assert.Equal("alpha.node.consul", query.Attributes["dns.question.name"]);
        Assert.Equal("0", query.Attributes["dns.response_code"]);
        var spans = await _collector.WaitForSpansAsync(query.Trace, count: 3);
        Assert.Equal(
            ["alpha: Catalog.NodeServices", "beta: Catalog.NodeServices", "beta: DNS A"],
            spans.Select(static span => $"{span.Node}: {span.Name}").Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Client_decides_whether_its_request_is_recorded()
    {
        const string Other = "0af7651916cd43dd8448eb211c80319c";
        await RequestAsync(HttpMethod.Get, "/v1/catalog/nodes", "00");
        await RequestAsync(HttpMethod.Get, "/v1/catalog/nodes", "01", Other);

        await _collector.WaitForSpansAsync(Other, count: 3);
        Assert.Empty(await _collector.WaitForSpansAsync(Trace, count: 0));
    }

    private async Task RequestAsync(HttpMethod method, string path, string flags, string trace = Trace)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Headers.Add("traceparent", $"00-{trace}-{Parent}-{flags}");
        using var response = await _client.Http.SendAsync(request);
        response.EnsureSuccessStatusCode();
    }
}
