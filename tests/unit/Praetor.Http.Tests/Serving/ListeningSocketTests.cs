using System.Net;
using System.Net.Sockets;
using Praetor.Http.Serving;
using Xunit;

namespace Praetor.Http.Tests.Serving;

public sealed class ListeningSocketTests
{
    /// <summary>
    /// Bug: the kernel took megabytes of a response and then nothing for a long time, so a client that read slowly was
    /// disconnected as stalled.
    /// </summary>
    [Fact]
    public async Task Kernel_buffers_little_of_a_response_that_the_client_has_not_read()
    {
        using var listener = ListeningSocket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen();
        using var client = new TcpClient(AddressFamily.InterNetwork) { ReceiveBufferSize = 4096 };
        await client.ConnectAsync((IPEndPoint)listener.LocalEndPoint!); // It is bound.
        using var connection = await listener.AcceptAsync();
        connection.Blocking = false;

        var part = new byte[16 * 1024];
        var taken = 0;
        var error = SocketError.Success;
        while (error == SocketError.Success)
        {
            taken += connection.Send(part, SocketFlags.None, out error);
        }

        Assert.Equal(SocketError.WouldBlock, error);
        Assert.InRange(taken, 1, 512 * 1024);
    }
}
