using System.Text.Json;
using Xunit;

namespace Praetor.Http.Tests.Agent;

public sealed class AgentDebugConfigTests
{
    [Theory]
    [InlineData("ports { dns = 53 }", "tcp://127.0.0.1:53 udp://127.0.0.1:53")]
    [InlineData("ports { dns = -1 }", "")]
    public async Task Dns_addresses_are_listed_for_Nomad(string config, string expected)
    {
        await using var agent = await ScriptedAgent.StartAsync(config, static _ => "");
        var self = await agent.Client.GetStringAsync("/v1/agent/self", TestContext.Current.CancellationToken);

        using var document = JsonDocument.Parse(self);
        var addresses = document.RootElement.GetProperty("DebugConfig").GetProperty("DNSAddrs");
        Assert.Equal(expected, string.Join(' ', addresses.EnumerateArray()));
    }
}
