using System.Net;
using System.Text.Json.Nodes;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Connect;

/// <summary>
/// What the recordings in tests/recordings/bootstraps do not show: keys together, wrong values, and values that try to
/// change the structure.
/// </summary>
public sealed class EnvoyCommandTests
{
    private const string Token = "secret-of-the-proxy";
    private const string IngressGateway = """{"Kind":"ingress-gateway","Service":"door","Datacenter":"dc1"}""";

    [Fact]
    public async Task Listeners_share_one_cluster_that_leads_to_the_admin_address()
    {
        var resources = (
            await BootstrapAsync(
                """{"envoy_prometheus_bind_addr":":1","envoy_stats_bind_addr":"[::]:2","envoy_ready_bind_addr":"10.0.0.1:3"}""",
                "-admin-bind=127.0.0.2:19001"
            )
        )["static_resources"]!;

        Assert.Equal(["local_agent", "self_admin"], Each(resources["clusters"], static it => it["name"]));
        Assert.Contains("127.0.0.2", resources["clusters"]![1]!.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal(
            ["0.0.0.0", "::", "10.0.0.1"],
            Each(resources["listeners"], static it => it["address"]!["socket_address"]!["address"])
        );
    }

    [Fact]
    public async Task Collector_does_not_slow_down_other_sinks()
    {
        var bootstrap = await BootstrapAsync(
            """{"envoy_hcp_metrics_bind_socket_dir":"/run/","envoy_dogstatsd_url":"udp://${HOST_IP}:8125"}"""
        );

        Assert.Equal(2, bootstrap["stats_sinks"]!.AsArray().Count);
        Assert.Contains("10.1.2.3", bootstrap["stats_sinks"]![0]!.ToJsonString(), StringComparison.Ordinal);
        Assert.Null(bootstrap["stats_flush_interval"]);
    }

    [Fact]
    public async Task Tag_of_the_user_replaces_ours()
    {
        var bootstrap = await BootstrapAsync("""{"envoy_stats_tags":["canary","local_cluster=a=b"]}""");

        var tags = Each(bootstrap["stats_config"]!["stats_tags"], static it => $"{it["tag_name"]} {it["fixed_value"]}");
        Assert.Equal(["canary 1", "local_cluster a=b"], tags.Take(2));
        Assert.DoesNotContain("local_cluster web", tags);
    }

    [Theory]
    [InlineData("")]
    [InlineData("""{"stats_flush_interval":"{{.StatsFlushInterval}}"}""")]
    public async Task Config_value_cannot_inject_JSON_members_into_the_bootstrap(string template)
    {
        const string Value = "1s\",\"tracing\":\"x";
        var config = new JsonObject { ["envoy_stats_flush_interval"] = Value, ["envoy_bootstrap_json_tpl"] = template };

        var bootstrap = await BootstrapAsync(config.ToJsonString());

        Assert.Equal(Value, (string?)bootstrap["stats_flush_interval"]);
        Assert.Null(bootstrap["tracing"]);
    }

    [Fact]
    public async Task Statsd_URL_may_end_with_a_slash() =>
        Assert.Single(
            (await BootstrapAsync("""{"envoy_statsd_url":"udp://10.0.0.1:8125/"}"""))["stats_sinks"]!.AsArray()
        );

    [Theory]
    [InlineData(63, 0)]
    [InlineData(64, 1)]
    public async Task Deeply_nested_cluster_does_not_crash_the_command(int depth, int exit)
    {
        var cluster = string.Concat(Enumerable.Repeat("{\"a\":", depth)) + "1" + new string('}', depth);

        var run = await RunAsync(new JsonObject { ["envoy_extra_static_clusters_json"] = cluster }.ToJsonString());

        Assert.Equal(exit, run.Exit);
    }

    [Theory]
    [InlineData(
        "{{.GRPC.AgentAddress}}:{{.GRPC.AgentPort}} {{.GRPC.AgentTLS}}{{.GRPC.AgentSocket}}",
        "127.0.0.1:8502 false"
    )]
    [InlineData("{{.Namespace}}{{.Partition}}", "")]
    public async Task Template_fields_have_the_values_of_Consul(string fields, string expected)
    {
        var config = new JsonObject { ["envoy_bootstrap_json_tpl"] = $$"""{"a":"{{fields}}"}""" };

        Assert.Equal(expected, (string?)(await BootstrapAsync(config.ToJsonString()))["a"]);
    }

    [Fact]
    public async Task Key_may_be_written_in_any_case() =>
        Assert.NotNull((await BootstrapAsync("""{"Envoy_Tracing_JSON":"{}"}"""))["tracing"]);

    [Fact]
    public async Task Custom_bootstrap_template_can_use_the_generated_clusters_and_the_token()
    {
        var config = new JsonObject
        {
            ["envoy_stats_bind_addr"] = ":1",
            ["envoy_extra_static_clusters_json"] = """{"name":"a"},{"name":"b"}""",
            ["envoy_bootstrap_json_tpl"] =
                """{"c":[{{.StaticClustersJSON}}],"t":"{{if not .AgentTLS}}{{.Token}}{{end}}"}""",
        };

        var bootstrap = await BootstrapAsync(config.ToJsonString());

        Assert.Equal(["a", "b", "self_admin"], Each(bootstrap["c"], static it => it["name"]));
        Assert.Equal(Token, (string?)bootstrap["t"]);
    }

    [Theory]
    [InlineData("envoy_statsd_url", "$CONSUL_HTTP_TOKEN")]
    [InlineData("envoy_statsd_url", "udp://$CONSUL_HTTP_TOKEN:1")]
    [InlineData("envoy_statsd_url", "tcp://10.0.0.1:1")]
    [InlineData("envoy_prometheus_bind_addr", "9102")]
    [InlineData("envoy_tracing_json", "{},{}")]
    [InlineData("envoy_tracing_json", """{"a":1,"a":2}""")]
    [InlineData("envoy_tracing_json", """{"a":"\ud800"}""")]
    [InlineData("envoy_extra_static_clusters_json", """{}],"admin":[{}""")]
    [InlineData("envoy_extra_static_listeners_json", "null")]
    [InlineData("envoy_bootstrap_json_tpl", "{{.Missing}}")]
    [InlineData("envoy_bootstrap_json_tpl", "{")]
    public async Task Error_names_the_invalid_config_key_and_omits_the_token(string key, string value)
    {
        var run = await RunAsync(new JsonObject { [key] = value }.ToJsonString());

        Assert.Equal((1, ""), (run.Exit, run.Output));
        Assert.Contains(key, run.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(Token, run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-register", "only be used for gateways")]
    [InlineData("-gateway=mesh -expose-servers", "requires -gateway=mesh and -register")]
    [InlineData("-gateway=mesh -register -grpc-addr=x", "gRPC address")]
    [InlineData("-ca-file=/none", "Error loading CA")]
    [InlineData("-gateway=mesh -mesh-gateway", "cannot be used with -gateway")]
    [InlineData("-gateway=api -mesh-gateway", "cannot be used with -gateway")]
    [InlineData("-gateway=mesh -register -address=192.0.2.1:1", "will not be bindable")]
    [InlineData("-gateway=mesh -register -admin-bind=x", "-admin-bind")]
    [InlineData("-envoy-ready-bind-address=127.0.0.1", "-envoy-ready-bind-port")]
    [InlineData("-prometheus-cert-file=a", "-prometheus-key-file")]
    [InlineData("-grpc-addr=https://127.0.0.1:1 -grpc-ca-file=/dev/null", "has no certificate")]
    public async Task Wrong_flags_are_rejected_before_any_request(string flags, string expected)
    {
        var run = await RunAsync("{}", flags.Split(' '));

        Assert.Contains(expected, run.Error, StringComparison.Ordinal);
        Assert.Single(run.Agent.Missing);
    }

    [Theory]
    [InlineData("-sidecar-for=WEB", "IDs: a, b")]
    [InlineData("-gateway=mesh", "IDs: c, d")]
    [InlineData("-gateway=ingress", "No ingress-gateway registered")]
    public async Task Flags_must_select_exactly_one_proxy(string flag, string expected)
    {
        const string Services = """
            {"a":{"ID":"a","Kind":"connect-proxy","Proxy":{"DestinationServiceID":"web"}},"c":{"ID":"c","Kind":"mesh-gateway"},
             "b":{"ID":"b","Kind":"connect-proxy","Proxy":{"DestinationServiceID":"web"}},"d":{"ID":"d","Kind":"mesh-gateway"}}
            """;

        var run = await CliRun.RunAsync(
            ["connect", "envoy", flag],
            [new("GET /v1/agent/services", HttpStatusCode.OK, Services)]
        );

        Assert.Contains(expected, run.Error, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: a service could keep another service's sidecar from starting, by claiming that service's ID.
    /// </summary>
    [Fact]
    public async Task Proxy_of_another_service_is_not_a_candidate()
    {
        const string Services = """
            {"db":{"ID":"db","Service":"db"},
             "a":{"ID":"a","Kind":"connect-proxy","Proxy":{"DestinationServiceID":"db","DestinationServiceName":"db"}},
             "b":{"ID":"b","Kind":"connect-proxy","Proxy":{"DestinationServiceID":"db","DestinationServiceName":"web"}},
             "c":{"ID":"c","Kind":"connect-proxy","Proxy":{"DestinationServiceID":"db","DestinationServiceName":"db"}}}
            """;

        var run = await CliRun.RunAsync(
            ["connect", "envoy", "-sidecar-for=db"],
            [new("GET /v1/agent/services", HttpStatusCode.OK, Services)]
        );

        Assert.Contains("IDs: a, c", run.Error, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: Envoy exited with "DataSource cannot be empty" beside a development agent, which has both ports.
    /// </summary>
    [Theory]
    [InlineData(8502, false, 8502, null)]
    [InlineData(8502, true, 8503, "validation_context")]
    [InlineData(-1, false, 8503, "")]
    public async Task Bootstrap_never_has_an_empty_trusted_ca(int plainPort, bool hasCA, int port, string? tlsMembers)
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, "-----BEGIN CERTIFICATE-----\n");
        var run = await RunWithAgentAsync(
            hasCA ? $"-grpc-ca-file={file}" : "",
            new(
                "GET /v1/agent/self",
                HttpStatusCode.OK,
                $$"""{"xDS":{"Ports":{"Plaintext":{{plainPort}},"TLS":8503} } }"""
            ),
            new("GET /v1/acl/token/self", HttpStatusCode.Unauthorized, ""),
            new("GET /v1/agent/service/p", HttpStatusCode.OK, IngressGateway)
        );
        File.Delete(file);

        var cluster = JsonNode.Parse(run.Output)!["static_resources"]!["clusters"]![0]!;
        var tls = cluster["transport_socket"]?["typed_config"]?["common_tls_context"]?.AsObject();
        Assert.Contains($"\"port_value\":{port}", cluster.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal(tlsMembers, tls is null ? null : string.Concat(tls.Select(static it => it.Key)));
        Assert.Equal(tlsMembers is "", run.Error.Contains("will not verify", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Agent_without_a_gRPC_port_is_an_error()
    {
        var run = await RunWithAgentAsync("", new Exchange("GET /v1/agent/self", HttpStatusCode.OK, "{}"));

        Assert.Equal(1, run.Exit);
        Assert.Contains("The agent has no gRPC port", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(HttpStatusCode.Forbidden, true)]
    [InlineData(HttpStatusCode.OK, false)]
    public async Task Missing_token_causes_no_warning_if_the_agent_has_a_default_token(HttpStatusCode self, bool warns)
    {
        var run = await RunWithAgentAsync(
            "-grpc-addr=127.0.0.1:8502",
            new("GET /v1/acl/token/self", self, "{}"),
            new("GET /v1/agent/service/p", HttpStatusCode.OK, IngressGateway)
        );

        Assert.Equal((0, warns), (run.Exit, run.Error.Contains("No ACL token", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("-gateway=ingress", "ingress-gateway")]
    [InlineData("-gateway=ingress -service=door", "door")]
    [InlineData("", "door")]
    public async Task Gateway_that_is_chosen_by_kind_and_ID_has_the_name_of_its_kind(string flags, string cluster)
    {
        var run = await RunWithAgentAsync(
            $"-grpc-addr=127.0.0.1:8502 -token=t {flags}",
            new Exchange("GET /v1/agent/service/p", HttpStatusCode.OK, IngressGateway)
        );

        Assert.Equal(cluster, (string?)JsonNode.Parse(run.Output)!["node"]!["cluster"]);
    }

    [Fact]
    public async Task Ingress_gateway_of_the_catalog_gets_a_readiness_listener()
    {
        const string List =
            """{"Node":{"Datacenter":"dc1"},"Services":[{"Kind":"ingress-gateway","ID":"p","Service":"door"}]}""";

        var run = await RunWithAgentAsync(
            "-grpc-addr=127.0.0.1:8502 -token=t -node-name=n",
            new Exchange("GET /v1/catalog/node-services/n", HttpStatusCode.OK, List)
        );

        var listeners = JsonNode.Parse(run.Output)!["static_resources"]!["listeners"];
        Assert.Equal(["envoy_ready_listener"], Each(listeners, static it => it["name"]));
    }

    private static Task<CliRun> RunWithAgentAsync(string flags, params Exchange[] script) =>
        CliRun.RunAsync(
            [
                "connect",
                "envoy",
                "-bootstrap",
                "-proxy-id=p",
                .. flags.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            ],
            script
        );

    private static List<string?> Each(JsonNode? list, Func<JsonNode, JsonNode?> member) =>
        [.. list!.AsArray().Select(it => (string?)member(it!))];

    private static async Task<JsonNode> BootstrapAsync(string config, params string[] flags)
    {
        var run = await RunAsync(config, flags);
        Assert.Equal("", run.Error);
        return JsonNode.Parse(run.Output)!;
    }

    private static Task<CliRun> RunAsync(string config, params string[] flags)
    {
        var service =
            $$"""{"Kind":"connect-proxy","Datacenter":"dc1","Proxy":{"DestinationServiceName":"web","Config":{{config}} } }""";
        return CliRun.RunAsync(
            ["connect", "envoy", "-bootstrap", "-proxy-id=p", "-grpc-addr=127.0.0.1:8502", .. flags],
            [new("GET /v1/agent/service/p", HttpStatusCode.OK, service)],
            new Dictionary<string, string> { ["CONSUL_HTTP_TOKEN"] = Token, ["HOST_IP"] = "10.1.2.3" }
        );
    }
}
