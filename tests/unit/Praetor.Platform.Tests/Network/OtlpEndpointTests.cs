using System.Net;
using System.Net.Sockets;
using Praetor.Platform.Network;
using Xunit;

namespace Praetor.Platform.Tests.Network;

public sealed class OtlpEndpointTests
{
    /// <summary>Bug: the whole body was read into memory.</summary>
    [Fact]
    public async Task The_body_of_a_response_is_not_read()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var endpoint = new OtlpEndpoint(new Uri($"http://{listener.LocalEndpoint}/"));

        var sending = endpoint.SendAsync(new byte[1], deadline.Token).AsTask();
        using var collector = await listener.AcceptSocketAsync(deadline.Token);
        await collector.ReceiveAsync(new byte[1024], deadline.Token);
        await collector.SendAsync(
            "HTTP/1.1 503 Busy\r\nContent-Length: 3000000000\r\n\r\n"u8.ToArray(),
            deadline.Token
        );

        var rejected = await Assert.ThrowsAsync<IOException>(() => sending);
        Assert.EndsWith("status 503", rejected.Message, StringComparison.Ordinal);
    }
}
