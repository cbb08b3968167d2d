using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Configuration;

/// <summary>
/// The keys of checks and services in configuration files, by what the agent then does. What each kind of check makes
/// of a response is tested with the probes.
/// </summary>
public sealed class CheckKeyTests
{
    private static readonly string[] ServiceFields =
    [
        "Service",
        "Tags",
        "Address",
        "Meta",
        "Port",
        "Weights",
        "EnableTagOverride",
    ];

    [Fact]
    public async Task Every_kind_of_check_can_be_defined_in_a_file()
    {
        await using var agent = new AgentProcess(static agent => new JsonObject
        {
            ["enable_local_script_checks"] = true,
            ["check_output_max_size"] = 20,
            ["checks"] = new JsonArray(
                Check(
                    "script",
                    1,
                    ("args", new JsonArray("/bin/sh", "-c", "echo 0123456789012345678901234567890; exit 1"))
                ),
                Check("small", 1, ("args", new JsonArray("/bin/echo", "0123456789")), ("output_max_size", 5)),
                Check(
                    "http",
                    1,
                    ("http", $"http://127.0.0.1:{agent.HttpPort}/v1/kv/from-check"),
                    ("method", "PUT"),
                    ("body", "sent by the check"),
                    ("header", new JsonObject { ["X-Consul-Token"] = new JsonArray("t") })
                ),
                Check("redirect", 1, ("http", $"http://127.0.0.1:{agent.HttpPort}/v1/kv"), ("disable_redirects", true)),
                Check("tcp", 1, ("tcp", $"127.0.0.1:{agent.HttpPort}")),
                Check(
                    "tcp-tls",
                    1,
                    ("tcp", $"127.0.0.1:{agent.HttpPort}"),
                    ("tcp_use_tls", true),
                    ("tls_server_name", "x")
                ),
                Check("udp", 1, ("udp", $"127.0.0.1:{agent.DnsPort}")),
                Check("grpc", 1, ("grpc", $"127.0.0.1:{agent.HttpPort}")),
                Check(
                    "grpc-tls",
                    1,
                    ("grpc", $"127.0.0.1:{agent.HttpPort}"),
                    ("grpc_use_tls", true),
                    ("tls_skip_verify", true)
                ),
                Check("h2ping", 1, ("h2ping", $"127.0.0.1:{agent.HttpPort}"), ("h2ping_use_tls", false)),
                Check("alias", 0, ("alias_service", "web")),
                Check("alias-node", 0, ("alias_node", "alpha"), ("alias_service", "web")),
                Check("ttl", 0, ("ttl", "10m"), ("status", "passing"), ("notes", "as told"))
            ),
            ["service"] = new JsonObject { ["name"] = "web", ["port"] = 80 },
        });
        await agent.StartAsync();

        var expected = new SortedList<string, string>(StringComparer.Ordinal)
        {
            ["script"] = "warning: Captured 20 of 32 bytes",
            ["small"] = "passing: Captured 5 of 11 bytes",
            ["http"] = "passing: HTTP PUT http://",
            ["redirect"] = "critical: HTTP GET http://127.0.0.1:PORT/v1/kv: 301 Moved Permanently",
            ["tcp"] = "passing: TCP connect 127.0.0.1:PORT: Success",
            ["tcp-tls"] = "critical: tls: first record does not look like a TLS handshake",
            ["udp"] = "passing: UDP connect",
            ["grpc"] = "critical: rpc error",
            ["grpc-tls"] = "critical: rpc error: code = Unavailable desc = connection error: desc = \"transport: tls:",
            ["h2ping"] = "critical: HTTP2 ping failed",
            // Checks of the node count for its services, and some of these fail.
            ["alias"] = "critical: Aliased check",
            ["alias-node"] = "critical: Aliased check",
            ["ttl"] = "passing: ",
        };
        foreach (var (id, beginning) in expected)
        {
            await Eventually.HoldsAsync(
                $"{id} is {beginning}",
                async () => Describe((await agent.GetJsonAsync("/v1/agent/checks"))[id]),
                text =>
                    text.StartsWith(
                        beginning.Replace("PORT", $"{agent.HttpPort}", StringComparison.Ordinal),
                        StringComparison.Ordinal
                    )
            );
        }

        Assert.Equal("sent by the check", await agent.Http.GetStringAsync("/v1/kv/from-check?raw"));
        Assert.Equal("as told", (string?)(await agent.GetJsonAsync("/v1/agent/checks"))["ttl"]?["Notes"]);
    }

    [Fact]
    public async Task Every_member_of_a_service_can_be_defined_in_a_file()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject
        {
            ["services"] = new JsonArray(
                new JsonObject
                {
                    ["id"] = "w1",
                    ["name"] = "web",
                    ["tags"] = new JsonArray("a", "b"),
                    ["address"] = "10.1.2.3",
                    ["tagged_addresses"] = new JsonObject
                    {
                        ["wan"] = new JsonObject { ["address"] = "192.0.2.1", ["port"] = 81 },
                    },
                    ["meta"] = new JsonObject { ["k"] = "v" },
                    ["port"] = 80,
                    ["weights"] = new JsonObject { ["passing"] = 5, ["warning"] = 2 },
                    ["enable_tag_override"] = true,
                },
                new JsonObject { ["name"] = "local", ["socket_path"] = "/run/local.sock" }
            ),
        });
        await agent.StartAsync();

        var web = await agent.GetJsonAsync("/v1/agent/service/w1");
        Assert.Equal(
            """["web",["a","b"],"10.1.2.3",{"k":"v"},80,{"Passing":5,"Warning":2},true,{"Address":"192.0.2.1","Port":81}]""",
            new JsonArray([
                .. ServiceFields.Select(name => web[name]?.DeepClone()),
                web["TaggedAddresses"]?["wan"]?.DeepClone(),
            ]).ToJsonString()
        );
        Assert.Equal("/run/local.sock", (string?)(await agent.GetJsonAsync("/v1/agent/service/local"))["SocketPath"]);
    }

    private static JsonObject Check(string id, int seconds, params (string Key, JsonNode Value)[] keys)
    {
        var check = new JsonObject { ["id"] = id, ["name"] = id };
        if (seconds > 0)
        {
            check["interval"] = $"{seconds}s";
            check["timeout"] = "5s";
        }

        foreach (var (key, value) in keys)
        {
            check[key] = value;
        }

        return check;
    }

    private static string Describe(JsonNode? check) => $"{check?["Status"]}: {check?["Output"]}";
}
