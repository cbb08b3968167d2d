using System.Net;
using Xunit;

namespace Praetor.Http.Tests.Operations;

public sealed class AutopilotEndpointsTests
{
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
