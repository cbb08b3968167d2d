using System.Net;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Configuration;

/// <summary>The configuration keys of the HTTP API, by what a client sees of them.</summary>
public sealed class HttpKeyTests
{
    [Fact]
    public async Task Settings_for_blocked_endpoints_allowed_writers_and_HTTP_headers_take_effect()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject
        {
            ["http_config"] = new JsonObject
            {
                ["block_endpoints"] = new JsonArray("/v1/agent/host"),
                ["allow_write_http_from"] = new JsonArray("10.0.0.0/8"),
                ["allowed_hosts"] = new JsonArray("agent.example"),
                ["max_header_bytes"] = 2000,
                ["response_headers"] = new JsonObject { ["X-Own"] = "yes" },
            },
        });
        await agent.StartAsync();

        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(agent, HttpMethod.Get, "/v1/agent/host"));
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(agent, HttpMethod.Put, "/v1/kv/a"));
        using var rebound = new HttpRequestMessage(HttpMethod.Get, "/v1/agent/version")
        {
            Headers = { Host = "other.example" },
        };
        using var forbidden = await agent.Http.SendAsync(rebound);
        Assert.Equal(HttpStatusCode.Forbidden, forbidden.StatusCode);
        using var usual = await agent.Http.GetAsync("/v1/agent/version");
        Assert.Equal(HttpStatusCode.OK, usual.StatusCode);
        Assert.Equal(["yes"], usual.Headers.GetValues("X-Own"));

        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/agent/version");
        request.Headers.Add("X-Long", new string('x', 7000));
        using var rejected = await agent.Http.SendAsync(request);
        Assert.Equal(HttpStatusCode.RequestHeaderFieldsTooLarge, rejected.StatusCode);
    }

    [Fact]
    public async Task Limits_on_body_size_connections_and_unprintable_paths_take_effect()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject
        {
            ["disable_http_unprintable_char_filter"] = true,
            ["limits"] = new JsonObject
            {
                ["http_max_conns_per_client"] = 3,
                ["kv_max_value_size"] = 100,
                ["txn_max_req_len"] = 200,
            },
        });
        await agent.StartAsync();

        Assert.True(await agent.PutAsync("/v1/kv/a%01b", new string('x', 100)));
        using var value = new StringContent(new string('x', 101));
        using var tooLong = await agent.Http.PutAsync("/v1/kv/a", value);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, tooLong.StatusCode);
        using var operations = new StringContent($"[{new string(' ', 200)}]");
        using var tooMany = await agent.Http.PutAsync("/v1/txn", operations);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, tooMany.StatusCode);

        // Each client keeps its connection, and its response shows that the agent has counted that connection.
        // The connections of the requests above can still count, so the limit may be reached before the fourth client.
        var clients = Enumerable
            .Range(0, 4)
            .Select(_ => new HttpClient { BaseAddress = agent.Http.BaseAddress })
            .ToList();
        var statuses = new List<HttpStatusCode>();
        foreach (var client in clients)
        {
            using var response = await client.GetAsync("/v1/agent/version");
            statuses.Add(response.StatusCode);
        }

        clients.ForEach(static client => client.Dispose());
        Assert.Contains(HttpStatusCode.TooManyRequests, statuses);
    }

    [Fact]
    public async Task Unix_socket_gets_the_configured_owner_and_mode()
    {
        var group = (await Program.RunAsync("id", "-g")).Trim();
        await using var agent = new AgentProcess(
            _ => new JsonObject
            {
                ["unix_sockets"] = new JsonObject
                {
                    ["mode"] = "0607",
                    ["user"] = Environment.UserName,
                    ["group"] = group,
                },
            },
            isOnSocket: true
        );
        await agent.StartAsync();

        var mode = await Program.RunAsync("stat", "-c", "%a", Path.Combine(agent.DirectoryPath, "http.sock"));
        Assert.Equal("607", mode.Trim());
    }

    private static async Task<HttpStatusCode> StatusAsync(AgentProcess agent, HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, path);
        using var response = await agent.Http.SendAsync(request);
        return response.StatusCode;
    }
}
