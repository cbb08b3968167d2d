using System.Net;
using System.Net.Sockets;
using Xunit;

namespace Praetor.Sockets.Tests;

/// <summary>Connects to a real socket that listens only on the loopback address of IPv4.</summary>
public sealed class DialerTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public DialerTests() => _listener.Start();

    private int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    [Theory]
    [InlineData("localhost")]
    [InlineData("127.0.0.1")]
    [InlineData("::ffff:127.0.0.1")]
    public async Task Connection_sends_keep_alive_probes(string host)
    {
        using var socket = await Dialer.Streams.ConnectAsync(host, Port, CancellationToken.None);

        Assert.NotEqual(0, socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive));
        Assert.Equal(15, socket.GetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime));
        Assert.True(socket.NoDelay);
    }

    [Fact]
    public async Task Other_family_is_tried()
    {
        using var socket = await Dialer.Streams.ConnectAsync(
            [IPAddress.IPv6Loopback, IPAddress.Loopback],
            Port,
            CancellationToken.None
        );

        Assert.Equal(_listener.LocalEndpoint, socket.RemoteEndPoint);
    }

    [Fact]
    public async Task Datagrams_go_to_the_preferred_family()
    {
        var dialer = Dialer.Datagrams with { PreferredFamily = AddressFamily.InterNetwork };

        using var socket = await dialer.ConnectAsync(
            [IPAddress.IPv6Loopback, IPAddress.Loopback],
            Port,
            CancellationToken.None
        );

        Assert.Equal(AddressFamily.InterNetwork, socket.AddressFamily);
    }

    [Fact]
    public async Task Socket_that_may_not_keep_its_descriptor_does_not_connect()
    {
        var dialer = Dialer.Streams with { AllowsDescriptor = static _ => false };

        await Assert.ThrowsAsync<SocketException>(() =>
            dialer.ConnectAsync(_listener.LocalEndpoint, CancellationToken.None)
        );

        Assert.False(_listener.Pending());
    }

    public void Dispose() => _listener.Dispose();
}
