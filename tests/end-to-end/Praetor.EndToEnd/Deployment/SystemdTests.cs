using System.Net.Sockets;
using System.Text;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Deployment;

/// <summary>What systemd expects of a service of <c>Type=notify</c>.</summary>
public sealed class SystemdTests
{
    [Fact]
    public async Task Server_reports_that_it_is_ready_and_exits_with_0_when_systemd_stops_it()
    {
        await using var agent = new AgentProcess();
        using var systemd = await StartAsync(agent);

        Assert.Equal("READY=1", await ReceiveAsync(systemd));

        await agent.Process.SignalAsync("TERM");
        await agent.Process.ExitedAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(0, agent.Process.ExitCode);
    }

    [Fact]
    public async Task Agent_keeps_notifying_the_watchdog()
    {
        await using var agent = new AgentProcess();
        using var systemd = await StartAsync(agent, "WATCHDOG_USEC=1000000");

        string[] notices = [await ReceiveAsync(systemd), await ReceiveAsync(systemd), await ReceiveAsync(systemd)];

        Assert.InRange(notices.Count(static notice => notice == "WATCHDOG=1"), 2, 3);
    }

    private static async Task<Socket> StartAsync(AgentProcess agent, params string[] variables)
    {
        var path = Path.Combine(agent.DirectoryPath, "notify");
        var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        systemd.Bind(new UnixDomainSocketEndPoint(path));
        await agent.StartAsync(["env", $"NOTIFY_SOCKET={path}", .. variables]);
        return systemd;
    }

    private static async Task<string> ReceiveAsync(Socket systemd)
    {
        var message = new byte[64];
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var length = await systemd.ReceiveAsync(message, deadline.Token);
        return Encoding.UTF8.GetString(message, 0, length);
    }
}
