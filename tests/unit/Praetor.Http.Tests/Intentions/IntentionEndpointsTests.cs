using System.Net;
using Praetor.Model.Mesh;
using Xunit;

namespace Praetor.Http.Tests.Intentions;

public sealed class IntentionEndpointsTests
{
    /// <summary>Bug: consuldotnet could not write an intention, because its timestamps have no time zone.</summary>
    [Theory]
    [InlineData("POST", "")]
    [InlineData("PUT", "/11111111-2222-3333-4444-555555555555")]
    [InlineData("PUT", "/exact?source=web&destination=db")]
    public async Task Timestamps_of_a_request_are_ignored(string method, string target)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "id");

        using var response = await SendAsync(
            agent,
            method,
            target,
            """{"CreatedAt":"0001-01-01T00:00:00","updatedAt":"never","Action":"deny"}"""
        );

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal("deny", Assert.IsType<IntentionRequest>(Assert.Single(agent.Requests)).Intention?.Value.Action);
    }

    [Theory]
    [InlineData("DELETE", "source=&destination=db")]
    [InlineData("PUT", "source=web&destination=")]
    [InlineData("GET", "source=default/&destination=db")]
    public async Task Empty_source_or_destination_is_an_error(string method, string query)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => "id");

        using var response = await SendAsync(agent, method, "/exact?" + query, "{}");

        Assert.Equal(HttpStatusCode.InternalServerError, response.StatusCode);
        Assert.Empty(agent.Requests);
    }

    [Fact]
    public async Task Match_without_intentions_is_null()
    {
        await using var agent = await ScriptedAgent.StartAsync(
            "",
            static _ => new IndexedIntentionMatches
            {
                Matches =
                [
                    [],
                ],
            }
        );

        var text = await agent.Client.GetStringAsync("/v1/connect/intentions/match?by=source&name=web");

        Assert.Equal("""{"web":null}""", text.Trim());
    }

    private static async Task<HttpResponseMessage> SendAsync(
        ScriptedAgent agent,
        string method,
        string target,
        string body
    )
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), "/v1/connect/intentions" + target);
        request.Content = new StringContent(body);
        return await agent.Client.SendAsync(request);
    }
}
