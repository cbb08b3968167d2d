using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Configuration.Report;
using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class DebugConfigTests
{
    /// <summary>
    /// Bug: 50 of the 207 names were there, and the Go client panics without <c>SerfAdvertiseAddrLAN</c>.
    /// debug-config.json was recorded from <c>consul agent -dev -node n1</c>, version 1.16.4.
    /// </summary>
    [Fact]
    public void Debug_config_has_all_fields_of_Consul_with_equal_values_except_for_known_differences()
    {
        using var stream = typeof(DebugConfigTests).Assembly.GetManifestResourceStream("debug-config.json")!;
        var recorded = JsonNode.Parse(stream)!.AsObject();
        var shown = Shown("");

        Assert.Equal(recorded.Select(static it => it.Key), shown.Select(static it => it.Key));
        Assert.Equal(
            "ConsulRaftElectionTimeout ConsulRaftHeartbeatTimeout ConsulRaftLeaderLeaseTimeout ConsulServerHealthInterval Experiments "
                + "NodeID RaftLogStoreConfig Revision Version",
            string.Join(
                ' ',
                recorded.Where(it => !JsonNode.DeepEquals(it.Value, shown[it.Key])).Select(static it => it.Key)
            )
        );
    }

    [Theory]
    [InlineData("ports { grpc = 8502 }", "GRPCPort", "8502")]
    [InlineData("ports { serf_wan = -1 }", "SerfBindAddrWAN", "null")]
    [InlineData("ports { serf_lan = 7301 }, bind_addr = \"::1\"", "SerfAdvertiseAddrLAN", "\"tcp://[::1]:7301\"")]
    [InlineData(
        "addresses { http = \"unix:///a 127.0.0.2\" }",
        "HTTPAddrs",
        """["unix:///a","tcp://127.0.0.2:8500"]"""
    )]
    [InlineData("dns_config { service_ttl { web = \"90s\" } }", "DNSServiceTTL", """{"web":"1m30s"}""")]
    [InlineData("limits { rpc_rate = 2.5 }", "RPCRateLimit", "2.5")]
    [InlineData("serf_lan_allowed_cidrs = [\"10.1.0.0/8\"]", "SerfAllowedCIDRsLAN", """["10.0.0.0/8"]""")]
    [InlineData(
        "retry_join = [\"provider=aws secret_access_key=x region=r\"]",
        "RetryJoinLAN",
        """["provider=aws secret_access_key=hidden region=r"]"""
    )]
    public void A_setting_is_shown_in_the_form_of_Consul(string config, string name, string expected) =>
        Assert.Equal(expected, Shown(config)[name]?.ToJsonString() ?? "null");

    [Theory]
    [InlineData("""watches = [{ type = "nodes", handler_type = "http", http_handler_config { path = "URL" } }]""")]
    [InlineData("""watches = [{ type = "nodes", args = ["curl", "URL"] }]""")]
    [InlineData("""check { name = "c", http = "URL", interval = "1s" }""")]
    [InlineData("""service { name = "s", check { http = "URL", interval = "1s" } }""")]
    [InlineData("""ui_config { metrics_proxy { base_url = "URL" } }""")]
    public void Credentials_in_a_URL_are_hidden(string config)
    {
        var shown = Shown(config.Replace("URL", "http://me:PRIVATE@h/p?a=1&sig=PRIVATE", StringComparison.Ordinal))
            .ToJsonString();

        Assert.DoesNotContain("PRIVATE", shown, StringComparison.Ordinal);
        Assert.Contains("\"http://hidden@h/p?hidden\"", shown, StringComparison.Ordinal);
    }

    [Fact]
    public void Disabled_ports_and_the_path_of_the_web_UI_are_normalized()
    {
        var shown = Shown("""ports { grpc = 0, dns = -5 }, ui_config { content_path = "other" }""");

        Assert.Equal("-1 -1 /other/", $"{shown["GRPCPort"]} {shown["DNSPort"]} {shown["UIConfig"]?["ContentPath"]}");
    }

    [Fact]
    public void No_secret_is_shown()
    {
        var shown = Shown(
                """
                encrypt = "PRIVATEPRIVATEPRIVATEA=="
                acl { tokens { initial_management = "PRIVATE", default = "PRIVATE", agent = "PRIVATE", dns = "PRIVATE" } }
                retry_join = ["provider=azure secret_access_key=\"a PRIVATE\" tag_name=n", "provider=x password=PRIVATE"]
                connect { ca_config { auth_method { params { jwt = "PRIVATE" } } } }
                ui_config { metrics_proxy { base_url = "http://h", add_headers = [{ name = "A", value = "PRIVATE" }] } }
                telemetry { circonus_api_token = "PRIVATE" }
                service {
                  name = "shown-service", token = "PRIVATE", meta { api_key = "PRIVATE" }
                  check { http = "http://h", interval = "1s", body = "PRIVATE", header { Authorization = ["PRIVATE"] } }
                  connect { sidecar_service { token = "PRIVATE" } }
                }
                check { name = "shown-check", ttl = "1s", token = "PRIVATE" }
                watches = [{ type = "nodes", token = "PRIVATE", handler_type = "http", http_handler_config { path = "http://shown-watch", header { A = ["PRIVATE"] } } },
                  { type = "nodes", handler_type = "http", http_handler_config { path = "http://h", HEADER { A = ["PRIVATE"] } } }]
                """
            )
            .ToJsonString();

        Assert.DoesNotContain("PRIVATE", shown, StringComparison.Ordinal);
        Assert.All(
            ["shown-service", "shown-check", "shown-watch"],
            name => Assert.Contains(name, shown, StringComparison.Ordinal)
        );
    }

    private static JsonObject Shown(string hcl)
    {
        var outcome = new ScriptedMachine().Load("-dev", "-node=n1", "-hcl", hcl);
        Assert.Equal("", outcome.ErrorText);
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer))
        {
            DebugConfig.Write(json, outcome.Config!, "id");
        }

        return JsonNode.Parse(buffer.ToArray())!.AsObject();
    }
}
