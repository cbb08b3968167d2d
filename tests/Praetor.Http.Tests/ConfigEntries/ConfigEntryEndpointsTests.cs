using System.Net;
using Xunit;

namespace Praetor.Http.Tests.ConfigEntries;

public sealed class ConfigEntryEndpointsTests
{
    /// <summary>The entry was sent without its fields. A leader of Consul stored it so, and the client was answered with true.</summary>
    [Fact]
    public async Task Kind_whose_fields_this_agent_cannot_encode_is_not_sent_to_the_servers()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => true);
        using var body = new StringContent("""{"Kind":"tcp-route","Name":"db"}""");

        using var answer = await agent.Client.PutAsync("/v1/config", body);

        Assert.Equal(HttpStatusCode.InternalServerError, answer.StatusCode);
        Assert.Equal(
            "config entries of the kind \"tcp-route\" cannot be written yet",
            await answer.Content.ReadAsStringAsync()
        );
        Assert.Empty(agent.Requests);
    }
}
