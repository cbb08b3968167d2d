using System.Net;
using System.Net.Sockets;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Durability;

/// <summary>A start that fails after some parts of the agent already run.</summary>
public sealed class FailedStartTests
{
    [Fact]
    public async Task Agent_exits_with_an_explanation_if_only_its_UDP_port_for_DNS_is_in_use()
    {
        await using var agent = new AgentProcess();
        using var other = new UdpClient(new IPEndPoint(IPAddress.Loopback, agent.DnsPort));

        agent.Start();

        await agent.Process.ExitedAsync(TimeSpan.FromSeconds(60));
        Assert.Equal(1, agent.Process.ExitCode);
        Assert.Contains("DNS cannot listen", agent.Process.Errors, StringComparison.Ordinal);
    }
}
