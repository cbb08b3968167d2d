using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Rpc.Port;
using Xunit;

namespace Praetor.Rpc.Tests.Port;

public sealed class PortListenerTests
{
    /// <summary>
    /// The system keeps a connection that the server closed for a minute. A restart must not wait for that.
    /// </summary>
    [Fact]
    public async Task Port_is_bound_again_at_once_after_the_server_closed_a_connection()
    {
        var address = ServerPortTests.FreeAddress();
        using (var first = CreateListener(address))
        {
            using var stop = new CancellationTokenSource();
            using var client = new TcpClient();
            first.Bind();
            var running = first.RunAsync(static (_, _, _) => Task.CompletedTask, stop.Token);
            await client.ConnectAsync(address);
            Assert.Equal(0, await client.GetStream().ReadAsync(new byte[1]));
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        }

        using var second = CreateListener(address);
        using var third = CreateListener(address);
        second.Bind();
        Assert.Throws<IOException>(third.Bind);
    }

    private static PortListener CreateListener(IPEndPoint address) =>
        new([address], "RPC", descriptors: null, TimeProvider.System, NullLogger.Instance);
}
