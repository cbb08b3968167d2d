using System.Net;
using System.Net.Sockets;
using Praetor.Model.Membership;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Xunit;

namespace Praetor.Rpc.Tests.Pool;

public sealed class ServerDialerTests
{
    [Fact]
    public async Task No_connection_is_opened_in_plain_text_where_TLS_is_required()
    {
        var dialer = new ServerDialer(static () => new PortTls { IsRequiredOutgoing = true }, TimeProvider.System);
        var server = new ServerAddress("s1", "dc1", "127.0.0.1:1", UsesTls: true);
        var rejected = await Assert.ThrowsAsync<IOException>(() =>
            dialer.DialAsync(server, ConnectionKind.Calls, CancellationToken.None).AsTask()
        );

        Assert.Contains("verify_outgoing", rejected.Message, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: connections came from the address that the kernel chose, which a firewall for Consul's agents rejects.
    /// </summary>
    [Theory]
    [InlineData("127.0.0.5", "127.0.0.5")]
    [InlineData("0.0.0.0", "127.0.0.1")]
    [InlineData("::1", "127.0.0.1")]
    public async Task A_connection_comes_from_the_bind_address_if_that_can_reach_the_server(string bind, string source)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var dialer = new ServerDialer(static () => new PortTls(), TimeProvider.System, IPAddress.Parse(bind));
        var server = new ServerAddress("s1", "dc1", $"{listener.LocalEndpoint}", UsesTls: false);

        await using var connection = await dialer.DialAsync(server, ConnectionKind.Calls, CancellationToken.None);

        var socket = Assert.IsType<NetworkStream>(connection).Socket;
        Assert.Equal(IPAddress.Parse(source), Assert.IsType<IPEndPoint>(socket.LocalEndPoint).Address);
        Assert.Equal(1, socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive));
    }
}
