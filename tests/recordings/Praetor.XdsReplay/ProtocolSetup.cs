using System.Text.Json.Nodes;

namespace Praetor.XdsReplay;

/// <summary>
/// The agents and registrations that the protocol cases were recorded with, which their file does not hold.
/// </summary>
internal static class ProtocolSetup
{
    private const string Writer = "00000001-dddd-eeee-ffff-000000000000";

    private const string Web = """
        "Kind": "connect-proxy", "Port": 21000, "Proxy": {"DestinationServiceName": "web", "DestinationServiceID": "web",
          "LocalServiceAddress": "127.0.0.1", "LocalServicePort": 8080, "Upstreams": [{"DestinationName": "db", "LocalBindPort": 9191}]}
        """;

    public static List<JsonObject> BuildConfigs(JsonObject recording)
    {
        var server = Parse(
            """
            {"node_name": "node-1", "bind_addr": "127.0.0.10", "log_level": "warn",
             "connect": {"enabled": true, "ca_config": {"cluster_id": "11111111-2222-3333-4444-555555555555"}}}
            """
        );
        if (recording["acls"]?.ToString() != "disabled")
        {
            server["acl"] = Parse(
                """{"enabled": true, "default_policy": "deny", "tokens": {"initial_management": "root"}}"""
            );
        }

        var client = Parse(
            """
            {"node_name": "node-2", "server": false, "bind_addr": "127.0.0.20", "retry_join": ["127.0.0.10"], "log_level": "warn"}
            """
        );
        return recording["agents"]?.ToString() == "one server" ? [server] : [server, client];
    }

    public static async Task RegisterAsync(IReadOnlyList<RunningAgent> agents, JsonObject recording)
    {
        var (server, text) = (agents[0], recording.ToJsonString());

        // A case that removes further instances of db has found them there.
        foreach (
            var n in Enumerable
                .Range(1, 4)
                .Where(n => n == 1 || text.Contains($$"""{"Node":"db-n{{n}}"}""", StringComparison.Ordinal))
        )
        {
            await server.PutAsync(
                "/v1/catalog/register",
                $$$"""
                {"Node": "db-n{{{n}}}", "Address": "10.40.0.{{{n}}}", "Service": {"Kind": "connect-proxy", "ID": "db-{{{n}}}",
                  "Service": "db-sidecar-proxy", "Port": 20000, "Proxy": {"DestinationServiceName": "db"} } }
                """
            );
        }

        await server.PutAsync(
            "/v1/catalog/register",
            """{"Node": "other", "Address": "10.40.9.9", "Service": {"Service": "plain"}}"""
        );
        await server.PutAsync(
            "/v1/catalog/register",
            $$"""{"Node": "far", "Address": "10.40.8.8", "Service": {"Service": "far-proxy", {{Web}} } }"""
        );
        await server.PutAsync("/v1/agent/service/register", """{"Name": "web", "Port": 8080}""");
        await server.PutAsync("/v1/agent/service/register", $$"""{"Name": "web-sidecar-proxy", {{Web}} }""");
        if (server.RootToken.Length > 0)
        {
            await AddTokensAsync(server);
        }
    }

    private static async Task AddTokensAsync(RunningAgent server)
    {
        await server.PutAsync(
            "/v1/acl/policy",
            """{"Name": "reader", "Rules": "service_prefix \"\" { policy = \"read\" }"}"""
        );
        await server.PutAsync(
            "/v1/acl/token",
            $$"""{"AccessorID": "00000001-aaaa-bbbb-cccc-000000000000", "SecretID": "{{Writer}}", "ServiceIdentities": [{"ServiceName": "web"}]}"""
        );
        await server.PutAsync(
            "/v1/acl/token",
            """{"AccessorID": "00000002-aaaa-bbbb-cccc-000000000000", "SecretID": "00000002-dddd-eeee-ffff-000000000000", "Policies": [{"Name": "reader"}]}"""
        );
        await server.PlayAsync(
            Parse(
                $$"""
                {"method": "PUT", "path": "/v1/agent/service/register", "token": "{{Writer}}", "status": 200,
                 "body": {"ID": "web-proxy", "Name": "web-sidecar-proxy", {{Web}} } }
                """
            )
        );
    }

    private static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();
}
