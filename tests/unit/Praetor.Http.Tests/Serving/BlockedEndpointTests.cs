using Praetor.Http.Serving;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Serving;

/// <summary>Bug: Praetor's own routes returned the data of the endpoints in <c>block_endpoints</c>.</summary>
public sealed class BlockedEndpointTests
{
    [Theory]
    [InlineData("/v1/kv", "watch?prefix=", true)]
    [InlineData("/v1/kv/secret/", "watch?prefix=s", true)]
    [InlineData("/v1/kv", "watch?service=web", false)]
    [InlineData("/v1/health", "watch?service=web", true)]
    [InlineData("/v1/kv", "keys?contains=a", true)]
    [InlineData("/v1/kv", "journal?", true)]
    [InlineData("/v1/kv", "journal?kind=node,key", true)]
    [InlineData("/v1/kv", "journal?kind=node", false)]
    [InlineData("/v1/acl", "journal?kind=policy", true)]
    [InlineData("/v1/agent/service/register", "agent-command?", true)]
    [InlineData("/v1/snapshot", "backup-plan?", true)]
    [InlineData("/v1/kv", "status?", false)]
    public async Task Block_covers_the_own_routes_to_the_same_data(string blocked, string target, bool expected)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);
        var route = agent.Routes.Single(it => it.Pattern == $"/v1/praetor/{target.Split('?')[0]}");
        await using var server = await RunningServer.StartAsync(
            [route with { Handler = static exchange => exchange.RespondWithTextAsync(200, "data") }],
            new ApiSettings { BlockedPrefixes = [blocked] }
        );

        using var request = new HttpRequestMessage(new HttpMethod(route.Methods[0]), $"/v1/praetor/{target}");
        using var response = await server.Client.SendAsync(request);

        Assert.Equal(expected ? AccessRules.Blocked : "data", await response.Content.ReadAsStringAsync());
    }

    /// <summary>A new route must declare its <c>ConsulPaths</c>, or be added here because Consul has nothing similar.</summary>
    [Fact]
    public async Task Own_routes_declare_their_equivalents_in_Consul()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);

        Assert.Equal(
            ["cluster-version", "cluster-version/hold", "cluster-version/release", "findings/dismiss", "state-hash"],
            agent
                .Routes.Where(static it =>
                    it.Pattern.StartsWith("/v1/praetor/", StringComparison.Ordinal) && it.ConsulPaths is null
                )
                .Select(static it => it.Pattern["/v1/praetor/".Length..])
                .Order(StringComparer.Ordinal)
        );
    }
}
