using System.Net;
using Xunit;

namespace Praetor.Http.Tests.Operations;

public sealed class AutopilotEndpointsTests
{
    /// <summary>Bug: a value of another type reset the setting to its default.</summary>
    [Theory]
    [InlineData("""{"LastContactThreshold":true}""", HttpStatusCode.BadRequest)]
    [InlineData("""{"LastContactThreshold":null,"serverstabilizationtime":{"s":30}}""", HttpStatusCode.BadRequest)]
    [InlineData("""{"LastContactThreshold":["1s"]}""", HttpStatusCode.BadRequest)]
    [InlineData(
        """{"LastContactThreshold":"1s","ServerStabilizationTime":5,"CleanupDeadServers":true}""",
        HttpStatusCode.OK
    )]
    [InlineData("""{"LastContactThreshold":null} trailing text""", HttpStatusCode.OK)]
    public async Task Duration_of_another_JSON_type_is_rejected(string json, HttpStatusCode status)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => true);
        using var body = new StringContent(json);
        using var response = await agent.Client.PutAsync("/v1/operator/autopilot/configuration", body);

        Assert.Equal(status, response.StatusCode);
    }

    /// <summary>Bug: a script whose variable for the index was empty wrote the configuration unconditionally.</summary>
    [Fact]
    public async Task Empty_cas_is_rejected()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => true);
        using var body = new StringContent("{}");
        using var response = await agent.Client.PutAsync("/v1/operator/autopilot/configuration?cas=", body);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal(
            "Error parsing cas value: strconv.ParseUint: parsing \"\": invalid syntax",
            await response.Content.ReadAsStringAsync()
        );
        Assert.Empty(agent.Requests);
    }
}
