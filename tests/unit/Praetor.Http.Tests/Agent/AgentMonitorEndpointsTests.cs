using System.Net;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Praetor.Http.Tests.Agent;

public sealed class AgentMonitorEndpointsTests
{
    [Fact]
    public async Task Log_lines_at_or_above_the_level_are_streamed_until_the_agent_stops()
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        using var response = await agent.Client.GetAsync(
            "/v1/agent/monitor?loglevel=warn&logjson",
            HttpCompletionOption.ResponseHeadersRead
        );
        Assert.Null(response.Content.Headers.ContentType);
        using var lines = new StreamReader(await response.Content.ReadAsStreamAsync());

        agent.Log.Offer(LogLevel.Information, static _ => "too low\n");
        agent.Log.Offer(LogLevel.Warning, static asJson => asJson ? "{}\n" : "text\n");
        Assert.Equal("{}", await lines.ReadLineAsync());

        agent.Log.Offer(LogLevel.Error, static _ => "last\n");
        agent.Log.Close();
        Assert.Equal("last\n", await lines.ReadToEndAsync());
    }

    [Theory]
    [InlineData("bogus", "Unknown log level: bogus")]
    [InlineData("WARNING", "Unknown log level: WARNING")]
    public async Task An_unknown_level_is_rejected(string level, string text)
    {
        await using var agent = await ScriptedAgent.StartAsync("", Unasked);
        using var response = await agent.Client.GetAsync($"/v1/agent/monitor?loglevel={level}");

        Assert.Equal(
            (HttpStatusCode.BadRequest, text),
            (response.StatusCode, await response.Content.ReadAsStringAsync())
        );
    }

    private static object Unasked(object request) => throw new InvalidOperationException($"asked {request}");
}
