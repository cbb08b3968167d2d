using System.Net;
using System.Net.Sockets;
using System.Text;
using Praetor.Platform.Network;
using Xunit;

namespace Praetor.Platform.Tests.Network;

public sealed class MetricSocketTests
{
    private static readonly byte[] Line = Encoding.UTF8.GetBytes("a:1|c\n");

    [Theory]
    [InlineData("localhost")]
    [InlineData("0.0.0.0")]
    public async Task Packets_arrive_at_a_host_and_port(string host)
    {
        using var server = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        using var socket = new MetricSocket($"{host}:{GetPort(server.Client)}", usesTcp: false);
        await socket.SendAsync(Line, CancellationToken.None);

        Assert.Equal(Line, (await server.ReceiveAsync()).Buffer);
    }

    [Fact]
    public async Task Packets_arrive_at_a_socket_file()
    {
        var path = Path.Combine(Directory.CreateTempSubdirectory("praetor-").FullName, "dsd.sock");
        using var server = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        server.Bind(new UnixDomainSocketEndPoint(path));
        using var socket = new MetricSocket($"unix://{path}", usesTcp: false);
        await socket.SendAsync(Line, CancellationToken.None);

        var received = new byte[64];
        Assert.Equal(Line.Length, await server.ReceiveAsync(received));
    }

    [Fact]
    public async Task A_server_that_was_restarted_gets_the_next_packet()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var address = $"127.0.0.1:{GetPort(listener.Server)}";
        using var socket = new MetricSocket(address, usesTcp: true);
        await socket.SendAsync(Line, CancellationToken.None);
        (await listener.AcceptSocketAsync()).Close();

        // The first packet after the end may still be taken by the kernel.
        await Assert.ThrowsAsync<IOException>(async () =>
        {
            for (var attempt = 0; attempt < 100; attempt++)
            {
                await socket.SendAsync(Line, CancellationToken.None);
            }
        });
        await socket.SendAsync(Line, CancellationToken.None);
        using var again = await listener.AcceptSocketAsync();
        var received = new byte[64];
        Assert.Equal(Line.Length, await again.ReceiveAsync(received));
    }

    [Fact]
    public async Task A_server_that_does_not_run_is_named_with_the_reason()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var address = $"127.0.0.1:{GetPort(listener.Server)}";
        listener.Stop();
        using var socket = new MetricSocket(address, usesTcp: true);

        var rejected = await Assert.ThrowsAsync<IOException>(async () =>
            await socket.SendAsync(Line, CancellationToken.None)
        );
        Assert.Equal($"dial {address}: connection refused", rejected.Message);
    }

    /// <summary>Bug: another type of exception ended the agent.</summary>
    [Fact]
    public async Task A_path_that_is_too_long_is_a_failure_to_connect()
    {
        using var socket = new MetricSocket("unix:///" + new string('a', 200), usesTcp: false);

        await Assert.ThrowsAsync<IOException>(async () => await socket.SendAsync(Line, CancellationToken.None));
    }

    private static int GetPort(Socket socket) => ((IPEndPoint)socket.LocalEndPoint!).Port; // It is bound.
}
