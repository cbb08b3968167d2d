using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Grpc;

/// <summary>
/// Goal: a client that disconnects is not an error in the server's log. Method: gRPC connections to the server port
/// that are reset.
/// </summary>
public sealed class DisconnectTests
{
    // The first byte for gRPC, the preface of HTTP/2, and an empty SETTINGS frame (RFC 9113, 3.4).
    private static readonly byte[] Opening = [8, .. "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8, 0, 0, 0, 4, 0, 0, 0, 0, 0];

    /// <summary>Bug: Kestrel logged its failed write to such a client as an error.</summary>
    [Fact]
    public async Task Connection_that_is_reset_is_logged_at_debug_level()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject { ["log_level"] = "debug" });
        await agent.StartAsync();

        var log = await Eventually.HoldsAsync(
            "Kestrel reports a failed write",
            async () =>
            {
                await ConnectAndResetAsync(agent.ServerPort);
                return agent.Process.Output;
            },
            static log => log.Contains("agent.kestrel", StringComparison.Ordinal)
        );

        Assert.DoesNotContain("[ERROR] agent.kestrel", log, StringComparison.Ordinal);
        Assert.Contains("[DEBUG] agent.kestrel", log, StringComparison.Ordinal);
    }

    private static async Task ConnectAndResetAsync(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, port);
        await socket.SendAsync(Opening);
        await socket.ReceiveAsync(new byte[1]);
        socket.Close(timeout: 0);
    }
}
