using System.Net;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Audit;

public sealed class AuditLogTests
{
    private const string Management = "11111111-2222-4333-8444-555555555555";
    private const string Accessor = "aaaaaaaa-2222-4333-8444-555555555555";
    private const string Secret = "bbbbbbbb-2222-4333-8444-555555555555";

    [Fact]
    public async Task Denied_request_is_explained_logged_and_audited_by_client_and_server_without_secrets()
    {
        await using var server = new AgentProcess(Audited);
        await using var client = new AgentProcess(Audited);
        client.WriteConfig(
            "60-client.json",
            new JsonObject
            {
                ["node_name"] = "c1",
                ["server"] = false,
                ["bootstrap_expect"] = 0,
                ["retry_join"] = new JsonArray($"127.0.0.1:{server.SerfLanPort}"),
            }
        );
        server.WriteConfig(
            "60-server.json",
            new JsonObject
            {
                ["acl"] = new JsonObject { ["tokens"] = new JsonObject { ["initial_management"] = Management } },
            }
        );
        await server.StartAsync();
        await client.StartAsync();
        await client.PutAsync(
            $"/v1/acl/policy?token={Management}",
            """{"Name": "reader", "Rules": "key_prefix \"f\" { policy = \"read\" }"}"""
        );
        await client.PutAsync(
            $"/v1/acl/role?token={Management}",
            """{"Name": "ops", "Policies": [{"Name": "reader"}]}"""
        );
        await client.PutAsync(
            $"/v1/acl/token?token={Management}",
            $$"""{"AccessorID": "{{Accessor}}", "SecretID": "{{Secret}}", "Roles": [{"Name": "ops"}]}"""
        );

        using var mistaken = await client.Http.GetAsync($"/v1/acl/token/{Secret}?token={Management}");
        using var denied = await client.Http.DeleteAsync($"/v1/kv/foo?recurse&token={Secret}");
        Assert.Equal(HttpStatusCode.Forbidden, denied.StatusCode);

        foreach (var who in (string[])[$"token={Secret}", $"token={Management}&accessor={Accessor}"])
        {
            Assert.Equal(
                """The rule key_prefix "f" (read) of policy "reader" of role "ops" does not allow key:write on "foo".""",
                (string?)
                    (await client.GetJsonAsync($"/v1/acl/explain?resource=key&name=foo&access=write&{who}"))["Reason"]
            );
        }

        using var withoutPath = await client.Http.PutAsync("/v1/acl/bootstrap?token=/v1/acl/bootstrap", null);
        using var withoutMethod = await client.Http.PutAsync("/v1/acl/bootstrap?token=put", null);

        await HasDenialAsync(client, "/v1/kv/foo", "403");
        await HasDenialAsync(server, "KVS.Apply", "PermissionDenied");
        Assert.Equal(
            4,
            Directory
                .GetFiles(Path.Combine(client.DirectoryPath, "audit"))
                .SelectMany(File.ReadLines)
                .Count(line => line.Contains("\"PUT\",\"endpoint\":\"/v1/acl/bootstrap\"", StringComparison.Ordinal))
        );
    }

    private static async Task HasDenialAsync(AgentProcess agent, string endpoint, string status)
    {
        // The end of the agent writes what has queued.
        await agent.Process.SignalAsync("TERM");
        await agent.Process.ExitedAsync(TimeSpan.FromMinutes(1));
        var files = Directory.GetFiles(Path.Combine(agent.DirectoryPath, "audit"));
        var lines = files.SelectMany(File.ReadLines).ToList();
        var events = lines
            .Select(line => JsonNode.Parse(line)?["payload"])
            .Where(it => (string?)it?["request"]?["endpoint"] == endpoint);

        Assert.Equal(
            [(Accessor, null), (Accessor, status)],
            events.Select(it => ((string?)it?["auth"]?["accessor_id"], (string?)it?["response"]?["status"])).Order()
        );
        Assert.True(files.Length > 1, "the file was rotated");
        Assert.Equal("600", (await Program.RunAsync("stat", "-c", "%a", files[0])).Trim());
        Assert.Contains(
            $"accessorID={Accessor} from=127.0.0.1 permission=key:write",
            agent.Process.Output,
            StringComparison.Ordinal
        );
        Assert.DoesNotMatch($"{Secret}|{Management}", string.Concat(lines) + agent.Process.Output);
    }

    private static JsonObject Audited(AgentProcess agent) =>
        new()
        {
            ["leave_on_terminate"] = false,
            ["acl"] = new JsonObject { ["enabled"] = true, ["default_policy"] = "deny" },
            ["audit"] = new JsonObject
            {
                ["enabled"] = true,
                ["rpc_enabled"] = true,
                ["sink"] = new JsonObject
                {
                    ["main"] = new JsonObject
                    {
                        ["path"] = Path.Combine(agent.DirectoryPath, "audit", "audit.json"),
                        ["rotate_bytes"] = 1,
                    },
                },
            },
        };
}
