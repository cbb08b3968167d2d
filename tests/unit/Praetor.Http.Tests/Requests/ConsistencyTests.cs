using System.Net;
using Xunit;

namespace Praetor.Http.Tests.Requests;

/// <summary>
/// Goal: contradictory options for reads are rejected in Consul's words, and before anything is written.
/// </summary>
public sealed class ConsistencyTests
{
    [Theory]
    [InlineData("GET", "catalog/nodes?stale&consistent", "stale")]
    [InlineData("GET", "catalog/nodes?max_stale=5s&consistent", "stale")]
    [InlineData("GET", "kv/a?cached&consistent", "cached")]
    [InlineData("PUT", "kv/a?stale&consistent", "stale")]
    [InlineData("DELETE", "kv/a?stale&consistent", "stale")]
    public async Task Contradictory_options_are_rejected(string method, string path, string option)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "never");
        using var request = new HttpRequestMessage(new HttpMethod(method), $"/v1/{path}");
        using var response = await agent.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal(
            $"Cannot specify ?{option} with ?consistent, conflicting semantics.",
            await response.Content.ReadAsStringAsync()
        );
        Assert.Empty(agent.Requests);
    }
}
