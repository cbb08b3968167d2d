using System.Net;
using Xunit;

namespace Praetor.Http.Tests.Agent;

/// <summary>
/// What the recordings of a real agent don't show: <c>agent_basics</c> and <c>cli_catalog</c> have the rest.
/// </summary>
public sealed class AgentMembershipEndpointsTests
{
    [Theory]
    [InlineData("", HttpStatusCode.OK)]
    [InlineData("?segment=_all", HttpStatusCode.OK)]
    [InlineData("?wan=1", HttpStatusCode.OK)]
    [InlineData("?wan=1&segment=_all", HttpStatusCode.OK)]
    [InlineData("?wan=1&segment=x", HttpStatusCode.BadRequest)]
    [InlineData("?segment=x", HttpStatusCode.InternalServerError)]
    [InlineData("?filter=Name==x", HttpStatusCode.OK)]
    [InlineData("?filter=Port==65536", HttpStatusCode.InternalServerError)]
    [InlineData("?filter=ProtocolMax==256", HttpStatusCode.InternalServerError)]
    public async Task Members_endpoint_validates_its_parameters(string query, HttpStatusCode status)
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        using var response = await agent.Client.GetAsync("/v1/agent/members" + query);

        Assert.Equal(status, response.StatusCode);
    }

    [Theory]
    [InlineData(
        "join/nowhere:x",
        "1 error occurred:\n\t* Failed to resolve nowhere:x: strconv.ParseUint: parsing \"x\": invalid syntax\n\n"
    )]
    [InlineData(
        "join/127.0.0.1?wan=1",
        "This agent is not in the WAN gossip pool, because it is not a server or because ports.serf_wan is disabled"
    )]
    [InlineData("force-leave/missing", "agent: No node found with name 'missing'")]
    [InlineData("force-leave/missing?wan&prune", "agent: No node found with name 'missing'")]
    public async Task Failed_membership_operation_gets_a_response_with_the_error_text_of_Consul(
        string path,
        string words
    )
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        using var response = await agent.Client.PutAsync("/v1/agent/" + path, null);

        Assert.Equal(HttpStatusCode.InternalServerError, response.StatusCode);
        Assert.Equal(words, await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Gossip_statistics_have_the_same_names_as_in_Consul()
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        var text = await agent.Client.GetStringAsync("/v1/agent/self");

        Assert.Contains(
            "\"serf_lan\":{\"coordinate_resets\":\"0\",\"encrypted\":\"false\",\"event_queue\":\"0\",\"event_time\":\"1\","
                + "\"failed\":\"0\",\"health_score\":\"0\",\"intent_queue\":\"0\",\"left\":\"0\",\"member_time\":\"1\","
                + "\"members\":\"1\",\"query_queue\":\"0\",\"query_time\":\"1\"}",
            text,
            StringComparison.Ordinal
        );
    }

    private static object Unasked(object request) => throw new InvalidOperationException($"asked {request}");
}
