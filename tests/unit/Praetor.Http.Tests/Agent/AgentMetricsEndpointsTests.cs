using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Xunit;

namespace Praetor.Http.Tests.Agent;

public sealed class AgentMetricsEndpointsTests
{
    private const string Enabled = """telemetry { prometheus_retention_time = "60s" disable_hostname = true }""";

    [Fact]
    public async Task Metrics_report_has_the_same_fields_as_in_Consul()
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        await agent.Client.GetStringAsync("/v1/agent/version");

        using var report = JsonDocument.Parse(await agent.Client.GetStringAsync("/v1/agent/metrics"));

        Assert.Equal(
            ["Timestamp", "Gauges", "Points", "Counters", "Samples"],
            report.RootElement.EnumerateObject().Select(static member => member.Name)
        );
        Assert.Matches(
            @"^\d{4}-\d\d-\d\d \d\d:\d\d:\d0 \+0000 UTC$",
            report.RootElement.GetProperty("Timestamp").GetString()
        );
        var sample = Assert.Single(report.RootElement.GetProperty("Samples").EnumerateArray());
        Assert.Equal(
            ["Name", "Count", "Rate", "Sum", "Min", "Max", "Mean", "Stddev", "Labels"],
            sample.EnumerateObject().Select(static member => member.Name)
        );
        Assert.Equal("consul.api.http", sample.GetProperty("Name").GetString());
        Assert.Equal("""{"method":"GET","path":"v1_agent_version"}""", Compact(sample.GetProperty("Labels")));
    }

    [Fact]
    public async Task Each_report_is_streamed_until_the_agent_stops()
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        using var stopping = new CancellationTokenSource();
        var loop = agent.Telemetry.RunAsync(stopping.Token);
        using var response = await agent.Client.GetAsync(
            "/v1/agent/metrics/stream",
            HttpCompletionOption.ResponseHeadersRead
        );
        using var lines = new StreamReader(await response.Content.ReadAsStreamAsync());
        var first = lines.ReadLineAsync();
        while (!first.IsCompleted)
        {
            // The first intervals may end before the endpoint waits for one.
            agent.TelemetryClock.Advance(TimeSpan.FromSeconds(10));
            await Task.WhenAny(first, Task.Delay(TimeSpan.FromMilliseconds(20)));
        }

        agent.Telemetry.EndWaits();
        var reports = await first + await lines.ReadToEndAsync();
        stopping.Cancel();

        Assert.StartsWith("{    \"Timestamp\": \"1970-01-01 00:", reports, StringComparison.Ordinal);
        Assert.EndsWith("}\n", reports, StringComparison.Ordinal);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
    }

    [Theory]
    [InlineData("?format=prometheus", "*/*")]
    [InlineData("", "application/openmetrics-text;version=1.0.0;q=0.5,text/plain;version=0.0.4;q=0.3,*/*;q=0.1")]
    [InlineData("", "text/plain; version=0.4.0")]
    public async Task Prometheus_gets_its_own_format(string query, string accept)
    {
        await using var agent = await ScriptedAgent.StartAsync(Enabled, Unasked);
        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/agent/metrics" + query);
        request.Headers.TryAddWithoutValidation("Accept", accept);
        using var response = await agent.Client.SendAsync(request);

        Assert.Equal(
            MediaTypeHeaderValue.Parse("text/plain; version=0.0.4; charset=utf-8"),
            response.Content.Headers.ContentType
        );
        Assert.Contains("# TYPE consul_api_http summary\n", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Prometheus_gets_an_empty_response_and_the_reason_without_a_retention_time()
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        using var response = await agent.Client.GetAsync("/v1/agent/metrics?format=prometheus");

        const string Reason = "Prometheus is not enabled since its retention time is not positive";
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal("", await response.Content.ReadAsStringAsync());
        Assert.Equal(Reason, Assert.Single(response.Headers.GetValues("X-Consul-Reason")));
    }

    private static string Compact(JsonElement element) =>
        element.GetRawText().Replace(" ", "", StringComparison.Ordinal).Replace("\n", "", StringComparison.Ordinal);

    private static object Unasked(object request) => throw new InvalidOperationException($"asked {request}");
}
