using System.Net.Sockets;
using System.Text;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Deployment;

/// <summary>What systemd expects of a service of <c>Type=notify</c>.</summary>
public sealed class SystemdTests
{
    [Fact]
    public async Task Systemd_learns_that_the_agent_is_ready()
    {
        await using var agent = new AgentProcess();
        var path = Path.Combine(agent.Folder, "notify");
        using var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        systemd.Bind(new UnixDomainSocketEndPoint(path));
        await agent.StartAsync("env", $"NOTIFY_SOCKET={path}");

        var message = new byte[64];
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var length = await systemd.ReceiveAsync(message, deadline.Token);
        Assert.Equal("READY=1", Encoding.UTF8.GetString(message, 0, length));
    }
}
