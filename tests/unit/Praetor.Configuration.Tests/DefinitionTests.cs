using Praetor.Foundation.Text;
using Praetor.Model.Proxies;
using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class DefinitionTests
{
    [Fact]
    public void Definitions_keep_their_tokens()
    {
        var config = ScriptedMachine.Accept(
            "a.json",
            """{"services":[{"name":"web","token":"s"}],"checks":[{"name":"beat","ttl":"1s","token":"c"}]}"""
        );

        Assert.Equal(("s", "c"), (config.Services[0].Token, config.CheckDefinitions[0].Token));
    }

    [Theory]
    [InlineData(
        "a.json",
        """{"service":{"name":"web","port":9999,"check":{"tcp":"127.0.0.1:9999","interval":"1s"}}}"""
    )]
    [InlineData(
        "a.hcl",
        "service {\n  name = \"web\"\n  port = 9999\n  check {\n    tcp = \"127.0.0.1:9999\"\n    interval = \"1s\"\n  }\n}\n"
    )]
    public void A_service_with_a_check_reads_the_same_from_both_formats(string file, string text)
    {
        var service = Assert.Single(ScriptedMachine.Accept(file, text).Services);

        Assert.Equal("web", service.Name);
        Assert.Equal(9999, service.Port);
        Assert.Equal(1, service.Weights!.Passing);
        var check = Assert.Single(service.Checks!);
        Assert.Equal("127.0.0.1:9999", check.Tcp);
        Assert.Equal(GoDuration.FromSeconds(1), check.Interval);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("weights { warning = 3 }", 1)]
    [InlineData("weights { passing = 3 }", 3)]
    public void Sidecar_has_weights_only_if_its_definition_sets_one(string weights, int? passing)
    {
        var text = $$"""service { name = "web", connect { sidecar_service { {{weights}} } } }""";

        var sidecar = Assert.Single(ScriptedMachine.Accept("a.hcl", text).Services).Connect?.SidecarService;

        Assert.NotNull(sidecar);
        Assert.Equal(passing, sidecar.Weights?.Passing);
    }

    [Fact]
    public void Singular_and_plural_definitions_of_all_files_are_collected_in_order()
    {
        var machine = new ScriptedMachine()
            .With(
                "/c/2.hcl",
                "service { name = \"c\" }\nservice { name = \"d\" }\nchecks = [{ name = \"y\", ttl = \"1s\" }]"
            )
            .With(
                "/c/1.json",
                """{"service": {"name": "a"}, "services": [{"name": "b"}], "check": {"name": "x", "ttl": "1s"}}"""
            );

        var config = machine.Load("-data-dir", "/d", "-config-dir", "/c").Config!;

        Assert.Equal(["b", "a", "c", "d"], config.Services.Select(service => service.Name));
        Assert.Equal(["x", "y"], config.CheckDefinitions.Select(check => check.Type.Name));
    }

    [Fact]
    public void Every_key_may_be_written_without_underscores_and_in_any_case()
    {
        var service = Assert.Single(
            ScriptedMachine
                .Accept(
                    "a.json",
                    """
                    {"services": [{"Name": "w", "EnableTagOverride": true, "SocketPath": "/s",
                      "TaggedAddresses": {"wan": {"Address": "1.2.3.4", "Port": 80}},
                      "Checks": [{"ScriptArgs": ["a", "b"], "Interval": "5s", "DockerContainerID": "c", "TLSSkipVerify": true,
                        "DeregisterCriticalServiceAfter": "2m", "FailuresBeforeCritical": 3, "Header": {"X": ["1", "2"]}}]}]}
                    """
                )
                .Services
        );

        Assert.True(service.EnableTagOverride);
        Assert.Equal("/s", service.SocketPath);
        Assert.Equal(80, service.TaggedAddresses!["wan"].Port);
        var check = Assert.Single(service.Checks!);
        Assert.Equal(["a", "b"], check.ScriptArgs!);
        Assert.Equal(["1", "2"], check.Header!["X"]!);
        Assert.Equal("c", check.DockerContainerID);
        Assert.True(check.TlsSkipVerify);
        Assert.Equal(GoDuration.FromSeconds(120), check.DeregisterCriticalServiceAfter);
        Assert.Equal(3, check.FailuresBeforeWarning);
    }

    [Fact]
    public void Proxy_definition_keeps_its_upstreams_and_opaque_configuration()
    {
        var service = Assert.Single(
            ScriptedMachine
                .Accept(
                    "a.hcl",
                    """
                    service {
                      name = "web-proxy"
                      kind = "connect-proxy"
                      port = 1
                      proxy {
                        destination_service_name = "web"
                        mode = "transparent"
                        config { protocol = "http"  limit = 5 nested { a = [1, 2.5] } }
                        upstreams = [ { destination_name = "db" local_bind_port = 9 config { x = true } } ]
                        mesh_gateway { mode = "local" }
                        expose { checks = true paths = [ { path = "/h" listener_port = 7 } ] }
                      }
                    }
                    """
                )
                .Services
        );

        var proxy = service.Proxy!;
        Assert.Equal("web", proxy.DestinationServiceName);
        Assert.Equal("transparent", proxy.Mode);
        Assert.Equal("http", proxy.Config!["protocol"]);
        Assert.Equal(5L, proxy.Config["limit"]);
        var nested = Assert.IsAssignableFrom<IReadOnlyDictionary<string, object?>>(proxy.Config["nested"]);
        Assert.Equal([1L, 2.5], Assert.IsAssignableFrom<IReadOnlyList<object?>>(nested["a"]));
        Assert.Equal("db", Assert.Single(proxy.Upstreams!).DestinationName);
        Assert.Equal(new MeshGatewayConfig { Mode = "local" }, proxy.MeshGateway);
        Assert.Equal(7, Assert.Single(proxy.Expose.Paths!).ListenerPort);
    }

    [Theory]
    [InlineData("""{"check": {"name": "x", "interval": "10s"}}""", "check \"x\": TTL must be > 0 for TTL checks")]
    [InlineData(
        """{"check": {"name": "x", "ttl": "1s", "interval": "10s"}}""",
        "check \"x\": Interval and TTL cannot both be specified"
    )]
    [InlineData(
        """{"check": {"id": "x", "name": "x", "ttl": "5"}}""",
        "1 error occurred:\n\t* check[x].ttl: invalid duration: \"5\": time: missing unit in duration \"5\"\n\n"
    )]
    [InlineData(
        """{"service": {"name": "w", "check": {"http": "http://x"}}}""",
        "Failed to validate checks for service \"w\": Interval must be > 0 for Script, HTTP, H2PING, TCP, UDP or OSService checks"
    )]
    [InlineData(
        """{"service": {"name": "w", "meta": {"bad key": "x"}}}""",
        "1 error occurred:\n\t* invalid meta for service w: Couldn't load metadata pair ('bad key', 'x'): Key contains invalid characters\n\n"
    )]
    [InlineData(
        """{"service": {"name": "w", "weights": {"passing": 0}}}""",
        "1 error occurred:\n\t* Invalid weight definition for service w: Passing must be greater than 0\n\n"
    )]
    [InlineData(
        """{"service": {"name": "w", "bogus": 1}}""",
        "failed to parse a.json: 1 error occurred:\n\t* invalid config key service.bogus\n\n"
    )]
    [InlineData(
        """{"services": [{"name": "w"}, {"port": "80"}]}""",
        "failed to parse a.json: 1 error(s) decoding:\n\n* 'services[1].port' expected type 'int', got unconvertible type 'string', value: '80'"
    )]
    [InlineData(
        """{"service": {"name": "w", "connect": {"sidecar_service": {"id": "x"}}}}""",
        "service \"w\": sidecar_service can't specify an ID"
    )]
    [InlineData("""{"check": {"ttl": "1h"}}""", "a check needs an id or a name")]
    public void Invalid_definition_is_rejected_with_its_reason(string text, string error)
    {
        var outcome = new ScriptedMachine().With("a.json", text).Load("-config-file=a.json", "-data-dir=/d");

        Assert.Equal(error, outcome.ErrorText);
    }

    /// <summary>Bug: rejected, though Consul's documentation has such checks.</summary>
    [Fact]
    public void A_check_with_an_ID_needs_no_name() =>
        Assert.Equal(
            "c",
            Assert.Single(ScriptedMachine.Accept("a.hcl", """check { id = "c", ttl = "1h" }""").CheckDefinitions).ID
        );

    [Theory]
    [InlineData("weights { passing = 0 }", "Invalid weight definition for service web (sidecar_service)")]
    [InlineData("""meta { "a b" = "c" }""", "invalid meta for service web (sidecar_service)")]
    [InlineData("""proxy { mesh_gateway { mode = "Local" } }""", "Invalid Mesh Gateway Mode: \"Local\"")]
    [InlineData("""proxy { upstreams = [{ mesh_gateway { mode = "x" } }] }""", "Invalid Mesh Gateway Mode: \"x\"")]
    [InlineData("""check { tcp = "a:1" }""", "Interval must be > 0")]
    public void Sidecar_is_validated_like_a_service(string sidecar, string error)
    {
        var text = $$"""service { name = "web", connect { sidecar_service { {{sidecar}} } } }""";

        Assert.Contains(error, new ScriptedMachine().Load("-dev", "-hcl", text).ErrorText, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("api-gateway", "api-gateway", 0)]
    [InlineData("typical", "", 0)]
    [InlineData("database", "", 1)]
    public void Service_of_an_unknown_kind_is_an_ordinary_service(string written, string kind, int warnings)
    {
        var config = ScriptedMachine.Accept("a.hcl", $$"""service { name = "web", kind = "{{written}}" }""");

        Assert.Equal((kind, warnings), (config.Services[0].Kind, config.Warnings.Count));
    }

    [Theory]
    [InlineData("consul_version", "envoy_version")]
    [InlineData("ConsulVersion", "EnvoyVersion")]
    public void Envoy_extension_keeps_its_version_constraints(string consul, string envoy)
    {
        var config = ScriptedMachine.Accept(
            "a.hcl",
            $$"""service { name = "p", proxy { envoy_extensions = [{ {{consul}} = "> 1", {{envoy}} = "> 2" }] } }"""
        );

        Assert.Equal(
            [new EnvoyExtension { ConsulVersion = "> 1", EnvoyVersion = "> 2" }],
            config.Services[0].Proxy?.EnvoyExtensions
        );
    }

    [Theory]
    [InlineData("Passing", "passing", 0)]
    [InlineData("up", "", 1)]
    public void Any_text_is_accepted_as_the_status_of_a_check(string written, string status, int warnings)
    {
        var check = $$"""check { id = "c", ttl = "1h", status = "{{written}}" }""";
        var config = ScriptedMachine.Accept("a.hcl", $$"""{{check}}, service { name = "web", {{check}} }""");

        Assert.Equal((status, status), (config.CheckDefinitions[0].Type.Status, config.Services[0].Checks![0].Status));
        Assert.Equal(warnings, config.Warnings.Count);
    }
}
