using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Telemetry;

/// <summary>What the servers of metrics get that the configuration names, and under which names.</summary>
public sealed class MetricSinkTests
{
    [Fact]
    public async Task Metrics_are_sent_as_configured()
    {
        using var statsd = Listen();
        using var dogstatsd = Listen();
        using var statsite = new TcpListener(IPAddress.Loopback, 0);
        statsite.Start();
        await using var agent = new AgentProcess(_ => new JsonObject
        {
            ["telemetry"] = new JsonObject
            {
                ["statsd_address"] = $"{statsd.LocalEndPoint}",
                ["dogstatsd_addr"] = $"{dogstatsd.LocalEndPoint}",
                ["dogstatsd_tags"] = new JsonArray("room:4"),
                ["statsite_address"] = $"{statsite.LocalEndpoint}",
                ["retry_failed_connection"] = true,
                ["metrics_prefix"] = "own",
                ["disable_hostname"] = true,
                ["filter_default"] = false,
                ["prefix_filter"] = new JsonArray("+own.raft", "-own.raft.leader", "+own.host"),
                ["enable_host_metrics"] = true,
            },
        });
        await agent.StartAsync();

        await GetsAsync(statsd, "own.raft.", "own.raft.leader");
        await GetsAsync(dogstatsd, "room:4", "own.serf");
        using var connection = await statsite.AcceptSocketAsync();
        await GetsAsync(connection, "own.host.", "own.runtime");
    }

    private static Socket Listen()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    /// <summary>Reads until a text comes; another must not come before it.</summary>
    private static async Task GetsAsync(Socket socket, string wanted, string filtered)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var buffer = new byte[64 * 1024];
        var text = "";
        while (!text.Contains(wanted, StringComparison.Ordinal))
        {
            var length = await socket.ReceiveAsync(buffer, deadline.Token);
            Assert.True(length > 0, $"the connection ended before {wanted}: {text}");
            text += Encoding.UTF8.GetString(buffer, 0, length);
            Assert.DoesNotContain(filtered, text, StringComparison.Ordinal);
        }
    }
}
