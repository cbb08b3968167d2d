using System.Net;
using System.Net.Sockets;
using System.Text;
using Praetor.Foundation.Network;
using Praetor.Platform.Network;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Platform.Tests.Network;

public sealed class SocketWebClientTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly TimerClock _clock = new();

    public SocketWebClientTests() => _listener.Start();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_request_with_credentials_follows_no_redirect() =>
        Assert.Equal(
            307,
            (await ExchangeAsync("307 Moved\r\nLocation: http://127.0.0.1:1/\r\nContent-Length: 0")).Status
        );

    [Fact]
    public Task Response_above_the_size_limit_is_not_read() =>
        Assert.ThrowsAsync<IOException>(() => ExchangeAsync("200 OK\r\nContent-Length: 1048577"));

    [Fact]
    public async Task Request_times_out_if_the_response_body_never_arrives()
    {
        var failure = await Assert.ThrowsAsync<IOException>(() =>
            ExchangeAsync("200 OK\r\nContent-Length: 1", TimeSpan.FromSeconds(15))
        );
        Assert.Equal("no response within 15 s", failure.Message);
    }

    [Theory]
    [InlineData("file:///etc/passwd")]
    [InlineData("urn:x")]
    [InlineData("other://127.0.0.1/")]
    public Task A_redirect_without_a_host_or_port_is_a_failure_of_the_provider(string location) =>
        Assert.ThrowsAsync<IOException>(() =>
            ExchangeAsync($"302 Found\r\nLocation: {location}\r\nContent-Length: 0", isAnonymous: true)
        );

    public void Dispose() => _listener.Dispose();

    private async Task<WebReply> ExchangeAsync(string head, TimeSpan elapsed = default, bool isAnonymous = false)
    {
        var request = new WebCall(new Uri($"http://{_listener.LocalEndpoint}/"))
        {
            Headers = isAnonymous ? [] : [("Authorization", "Bearer secret")],
        };
        var response = new SocketWebClient(_clock).SendAsync(request, Cancel);
        using var connection = await _listener.AcceptSocketAsync(Cancel);
        await connection.ReceiveAsync(new byte[1024], Cancel);
        await connection.SendAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {head}\r\n\r\n"), Cancel);
        _clock.Advance(elapsed);
        return await response;
    }
}
