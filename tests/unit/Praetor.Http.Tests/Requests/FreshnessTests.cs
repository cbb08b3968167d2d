using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Requests;

/// <summary>
/// How old responses may be: what requests and the configuration say, and what a server is asked then.
/// </summary>
public sealed class FreshnessTests
{
    [Theory]
    [InlineData("", "catalog/services", false)]
    [InlineData("discovery_max_stale = \"5s\"", "catalog/services", true)]
    [InlineData("discovery_max_stale = \"5s\"", "health/state/any", true)]
    [InlineData("discovery_max_stale = \"5s\"", "catalog/services?leader", false)]
    [InlineData("discovery_max_stale = \"5s\"", "catalog/services?consistent", false)]
    [InlineData("discovery_max_stale = \"5s\"", "session/list", false)]
    public async Task Discovery_may_be_stale_if_it_is_configured(string config, string path, bool isStale)
    {
        await using var agent = await ScriptedAgent.StartAsync(config, Failing);
        using var response = await agent.Client.GetAsync($"/v1/{path}");

        Assert.Equal(isStale, ((QueryOptions)Assert.Single(agent.Requests)).AllowStale);
    }

    [Theory]
    [InlineData("catalog/services?max_stale=5s", 6, 2)]
    [InlineData("catalog/services?max_stale=5s", 4, 1)]
    [InlineData("catalog/services?stale", 6, 1)]
    public async Task Leader_is_asked_if_the_response_is_older_than_the_client_allows(
        string path,
        int age,
        int requests
    )
    {
        await using var agent = await ScriptedAgent.StartAsync(
            "",
            requested => new IndexedServices
            {
                Services = new Dictionary<string, IReadOnlyList<string>?>(),
                LastContact = GoDuration.FromSeconds(((QueryOptions)requested).AllowStale ? age : 0),
            }
        );
        using var response = await agent.Client.GetAsync($"/v1/{path}");

        Assert.Equal(requests, agent.Requests.Count);
        var milliseconds = requests == 1 ? age * 1000 : 0;
        Assert.Equal(
            [milliseconds.ToString(CultureInfo.InvariantCulture)],
            response.Headers.GetValues("X-Consul-LastContact")
        );
    }

    [Fact]
    public async Task Cache_is_not_used_if_it_is_switched_off()
    {
        await using var agent = await ScriptedAgent.StartAsync("http_config { use_cache = false }", Failing);
        using var response = await agent.Client.GetAsync("/v1/catalog/services?cached");

        Assert.False(((QueryOptions)Assert.Single(agent.Requests)).UseCache);
        Assert.False(response.Headers.Contains("X-Cache"));
    }

    private static RpcError Failing(object request) => RpcError.NoLeader;
}
