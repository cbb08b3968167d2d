using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Cluster;

/// <summary>
/// Goal: three servers lose nothing that they acknowledged, and a client agent does not depend on any one of them.
/// Method: real processes, a writer through the client agent, kill -9 of the leader, and the same keys on every server.
/// </summary>
public sealed class ClusterTests
{
    [Fact]
    [Trait("Needs", "Nothing")]
    public async Task Writes_continue_after_kill_9_of_the_leader_and_none_is_lost()
    {
        await using var first = Server("s1", null);
        await using var second = Server("s2", first);
        await using var third = Server("s3", first);
        await using var client = Client(first);
        AgentProcess[] servers = [first, second, third];
        await Task.WhenAll(servers.Select(server => server.StartAsync()));
        await client.StartAsync();

        var acknowledged = new List<int>();
        for (var i = 0; i < 60; i++)
        {
            if (i == 20)
            {
                await (await LeaderAsync(servers)).KillAsync();
            }

            if (await TryPutAsync(client, i) || await TryPutAsync(client, i))
            {
                acknowledged.Add(i);
            }
        }

        // Whatever broke with the leader, one retry cured it.
        Assert.Equal(Enumerable.Range(0, 60), acknowledged);
        foreach (var server in servers.Where(server => !server.Process.HasExited))
        {
            await Eventually.HoldsAsync(
                "every server has every acknowledged key",
                () => server.Http.GetStringAsync("/v1/kv/w/?keys&stale"),
                keys => JsonNode.Parse(keys)!.AsArray().Count == acknowledged.Count
            );
        }
    }

    [Fact]
    public async Task Service_of_a_client_agent_is_found_through_every_server_and_by_DNS()
    {
        await using var server = Server("s1", null, expect: 1);
        await using var client = Client(server);
        await server.StartAsync();
        await client.StartAsync();
        using var registered = await client.Http.PutAsync(
            "/v1/agent/service/register",
            new StringContent("""{"Name":"web","Port":80,"Address":"10.1.1.1"}""")
        );
        registered.EnsureSuccessStatusCode();

        Assert.Equal("c1", (await server.GetJsonAsync("/v1/catalog/service/web"))[0]!["Node"]!.GetValue<string>());
        Assert.Equal(["10.1.1.1"], await Dig.ShortAsync(client.DnsPort, "web.service.consul", "A"));
    }

    [Fact]
    public async Task Without_the_log_cache_a_new_server_is_served_from_the_disk()
    {
        await using var first = Server("s1", null, expect: 1);
        await using var second = Server("s2", first, expect: 0);
        await File.WriteAllTextAsync(
            Path.Combine(first.ConfigDir, "cache.hcl"),
            "raft_logstore { disable_log_cache = true }"
        );
        var trace = Path.Combine(first.DirectoryPath, "reads");
        await first.StartAsync("strace", "-f", "--seccomp-bpf", "-e", "trace=pread64", "-s", "65536", "-o", trace);
        await first.PutAsync("/v1/kv/key", "an-early-value");

        await second.StartAsync();

        await Eventually.HoldsAsync(
            "the leader reads the entry from its log",
            async () => (await File.ReadAllTextAsync(trace)).Contains("an-early-value", StringComparison.Ordinal),
            static isRead => isRead
        );
    }

    [Fact]
    [Trait("Needs", "Nothing")]
    public async Task Change_stream_resumes_at_every_agent_and_outlives_the_server_of_a_client_agent()
    {
        await using var first = Server("s1", null);
        await using var second = Server("s2", first);
        await using var third = Server("s3", first);
        await using var client = Client(first);
        AgentProcess[] servers = [first, second, third];
        await Task.WhenAll(servers.Select(server => server.StartAsync()));
        await client.StartAsync();
        await PutAsync(0);
        // A stream begins with the server's own state, and a follower applies a write later than the leader.
        await Eventually.HoldsAsync(
            "the first server has applied the write",
            () => first.Http.GetStringAsync("/v1/kv/?keys&stale"),
            static keys => keys.Contains("w/0", StringComparison.Ordinal)
        );
        using var original = await OpenAsync(first, cursor: "");
        Assert.Equal(["reset", "state", "synced"], (await original.ReadUntilAsync("synced")).Select(it => it.Name));
        for (var key = 1; key <= 10; key++)
        {
            await PutAsync(key);
        }

        using var atServer = await OpenAsync(second, original.Cursor);
        using var atClient = await OpenAsync(client, original.Cursor);
        for (var key = 1; key <= 10; key++)
        {
            await ExpectAsync(atServer, key);
            await ExpectAsync(atClient, key);
        }

        // One of the three servers supplies the client agent's stream.
        foreach (var (number, server) in servers.Index())
        {
            await server.KillAsync();
            await server.StartAsync();
            await PutAsync(11 + number);
            await ExpectAsync(atClient, 11 + number);
        }

        Task PutAsync(int key) => Eventually.HoldsAsync("the write succeeds", () => TryPutAsync(client, key), it => it);

        static async Task<EventStream> OpenAsync(AgentProcess agent, string cursor) =>
            new(
                await agent.Http.GetAsync(
                    $"/v1/praetor/watch?prefix=w/&cursor={cursor}",
                    HttpCompletionOption.ResponseHeadersRead
                )
            );

        static async Task ExpectAsync(EventStream stream, int key)
        {
            var (name, data) = Assert.Single(await stream.ReadUntilAsync("change"));
            Assert.True(name == "change", $"{name}: {data}");
            Assert.Equal($"w/{key}", (string?)Assert.Single(data["Entries"]!.AsArray())!["Key"]);
        }
    }

    private static async Task<bool> TryPutAsync(AgentProcess agent, int key)
    {
        using var response = await agent.Http.PutAsync(
            $"/v1/kv/w/{key.ToString(CultureInfo.InvariantCulture)}",
            new StringContent("x")
        );
        return response.IsSuccessStatusCode;
    }

    private static async Task<AgentProcess> LeaderAsync(AgentProcess[] servers)
    {
        var leader = await servers[0].Http.GetStringAsync("/v1/status/leader");
        return servers.Single(server => leader.Contains($":{server.ServerPort}\"", StringComparison.Ordinal));
    }

    private static AgentProcess Server(string name, AgentProcess? join, int expect = 3) =>
        new(_ => new JsonObject
        {
            ["node_name"] = name,
            ["bootstrap_expect"] = expect,
            ["retry_join"] = join is null ? [] : new JsonArray($"127.0.0.1:{join.SerfLanPort}"),
        });

    private static AgentProcess Client(AgentProcess join) =>
        new(_ => new JsonObject
        {
            ["node_name"] = "c1",
            ["server"] = false,
            ["bootstrap_expect"] = 0,
            ["retry_join"] = new JsonArray($"127.0.0.1:{join.SerfLanPort}"),
        });
}
