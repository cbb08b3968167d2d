using System.Net;
using System.Text.Json.Nodes;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Troubleshooting;

/// <summary>
/// Recordings/envoy-admin.json has resources that Consul 1.16.4 sent, put into the form of Envoy's admin interface.
/// </summary>
public sealed class TroubleshootTests
{
    private const string Domain = "default.dc1.internal.11111111-2222-3333-4444-555555555555.consul";
    private const string Valid = """{"certificates":[{"cert_chain":[{"expiration_time":"2999-01-01T00:00:00Z"}]}]}""";

    private static readonly JsonNode Recorded = JsonNode.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Recordings/envoy-admin.json"))
    )!;

    [Theory]
    [InlineData("upstream-unix-socket", "only) (2)\ncache\ndb\n")]
    [InlineData("upstream-prepared-query", "only) (1)\nprepared_query:geo-query\n")]
    [InlineData("transparent-proxy-http", $"only) (1)\n[240.0.0.1] true [api.{Domain} api2.{Domain}]\n")]
    public async Task Upstreams_are_listed_without_sending_the_token(string scenario, string expected)
    {
        var run = await CliRun.RunAsync(
            ["troubleshoot", "upstreams"],
            [new("GET http://localhost:19000/config_dump", HttpStatusCode.OK, ReadResponse(scenario, "config_dump"))],
            new Dictionary<string, string> { ["CONSUL_HTTP_TOKEN"] = "secret" }
        );

        Assert.Contains(expected, run.Output, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
        Assert.Empty(run.Agent.LastHeaders);
    }

    [Theory]
    [InlineData("upstream-http", "-upstream-envoy-id=api", 0, "✓ Healthy endpoints")]
    [InlineData("upstream-http", "-upstream-envoy-id=ap", 1, "! No listener for upstream \"ap\"")]
    [InlineData("upstream-tcp-no-instances", "-upstream-envoy-id=db", 1, "! No healthy endpoints")]
    [InlineData("resolver-failover-primary-down", "-upstream-envoy-id=db", 0, "✓ Healthy endpoints")]
    [InlineData("transparent-proxy-http", "-upstream-ip=240.0.0.1", 0, "✓ Route for upstream \"240.0.0.1\" found")]
    public async Task Upstream_is_followed_to_its_endpoints(string scenario, string flag, int exit, string expected)
    {
        var run = await CheckAsync(flag, ReadResponse(scenario, "config_dump"), ReadResponse(scenario, "clusters"));

        Assert.Contains(expected, run.Output, StringComparison.Ordinal);
        Assert.Equal(exit, run.Exit);
    }

    [Theory]
    [InlineData("dynamic_route_configs", "other", "! No route")]
    [InlineData("dynamic_active_clusters", "dynamic_warming_clusters", "! No cluster")]
    [InlineData("\"HEALTHY\"", "\"UNHEALTHY\"", "! No healthy endpoints")]
    [InlineData("\"HEALTHY\"", "\"HEALTHY\",\"failed_outlier_check\":true", "! No healthy endpoints")]
    [InlineData(
        "\"active_state\"",
        "\"error_state\":{\"details\":\"in use\"},\"a\"",
        "! Envoy has rejected a listener: in use"
    )]
    public async Task Output_names_the_broken_part_of_the_upstream_path(string before, string after, string expected)
    {
        string Changed(string path) =>
            ReadResponse("transparent-proxy-http", path).Replace(before, after, StringComparison.Ordinal);

        var run = await CheckAsync("-upstream-ip=240.0.0.1", Changed("config_dump"), Changed("clusters"));

        Assert.Contains(expected, run.Output, StringComparison.Ordinal);
        Assert.Equal(1, run.Exit);
    }

    [Theory]
    [InlineData("[7]", "! Envoy has no certificate")]
    [InlineData(
        """{"certificates":[{"cert_chain":[{"expiration_time":"2001-01-01T00:00:00Z"}]}]}""",
        "! A certificate has expired"
    )]
    public async Task Missing_or_expired_certificate_fails(string certificates, string expected)
    {
        var (dump, clusters) = (
            ReadResponse("upstream-http", "config_dump"),
            ReadResponse("upstream-http", "clusters")
        );

        var run = await CheckAsync("-upstream-envoy-id=api", dump, clusters, certificates);

        Assert.Contains(expected, run.Output, StringComparison.Ordinal);
        Assert.Contains("! Envoy has 3 rejected configurations", run.Output, StringComparison.Ordinal);
        Assert.Equal(1, run.Exit);
    }

    private static string ReadResponse(string scenario, string path) => Recorded[scenario]![path]!.ToJsonString();

    private static Task<CliRun> CheckAsync(string flag, string dump, string clusters, string certificates = Valid) =>
        CliRun.RunAsync(
            ["troubleshoot", "proxy", flag],
            [
                new("GET /config_dump", HttpStatusCode.OK, dump),
                new("GET /clusters?format=json", HttpStatusCode.OK, clusters),
                new("GET /certs", HttpStatusCode.OK, certificates),
                new("GET /stats", HttpStatusCode.OK, """{"stats":[{"name":"cds.update_rejected","value":3}]}"""),
            ]
        );
}
