using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Configuration;

/// <summary>The keys of <c>dns_config</c> that decide how old a response may be.</summary>
public sealed class DnsKeyTests
{
    [Theory]
    [InlineData(false, "0s", "10.0.0.2")]
    [InlineData(true, "0s", "10.0.0.1")]
    [InlineData(true, "1h", "10.0.0.1")]
    [InlineData(true, "1us", "10.0.0.2")]
    public async Task Prepared_query_is_served_from_the_cache_up_to_its_age(bool useCache, string age, string address)
    {
        await using var agent = new AgentProcess(_ => new JsonObject
        {
            ["dns_config"] = new JsonObject { ["use_cache"] = useCache, ["cache_max_age"] = age },
        });
        await agent.StartAsync();
        await RegisterAsync(agent, "10.0.0.1");
        using var query = await agent.Http.PostAsync(
            "/v1/query",
            new StringContent("""{"Name":"near","Service":{"Service":"web"}}""")
        );
        query.EnsureSuccessStatusCode();
        Assert.Equal(["10.0.0.1"], await Dig.ShortAsync(agent.DnsPort, "near.query.consul", "A"));

        await RegisterAsync(agent, "10.0.0.2");

        Assert.Equal([address], await Dig.ShortAsync(agent.DnsPort, "near.query.consul", "A"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Server_without_a_leader_responds_only_if_stale_responses_are_allowed(bool allowStale)
    {
        await using var other = new AgentProcess(_ => new JsonObject
        {
            ["node_name"] = "beta",
            ["bootstrap_expect"] = 2,
        });
        await using var asked = new AgentProcess(_ => new JsonObject
        {
            ["bootstrap_expect"] = 2,
            ["retry_join"] = new JsonArray($"127.0.0.1:{other.SerfLanPort}"),
            ["retry_interval"] = "1s",
            ["performance"] = new JsonObject { ["rpc_hold_timeout"] = "1s" },
            ["dns_config"] = new JsonObject { ["allow_stale"] = allowStale },
        });
        await Task.WhenAll(other.StartAsync(), asked.StartAsync());
        await RegisterAsync(other, "10.0.0.1");
        await Eventually.HoldsAsync("DNS has the instance", RespondsAsync, static it => it);

        await other.KillAsync();
        await Eventually.HoldsAsync(
            "the server has no leader",
            () => asked.Http.GetStringAsync("/v1/status/leader"),
            static leader => !leader.Contains(':', StringComparison.Ordinal)
        );

        Assert.Equal(allowStale, await RespondsAsync());

        async Task<bool> RespondsAsync() =>
            await Dig.ShortAsync(asked.DnsPort, "web.service.consul", "A") is ["10.0.0.1"];
    }

    private static Task<bool> RegisterAsync(AgentProcess agent, string address) =>
        agent.PutAsync(
            "/v1/catalog/register",
            $$$"""{"Node":"n1","Address":"{{{address}}}","Service":{"Service":"web"}}"""
        );
}
