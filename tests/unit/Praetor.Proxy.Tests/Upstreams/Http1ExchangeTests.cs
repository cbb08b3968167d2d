using System.Text;
using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.Upstreams;

/// <summary>
/// A running proxy uses its HTTP/1.1 connections to the application in both directions, and reuses them safely.
/// </summary>
public sealed class Http1ExchangeTests
{
    private const string Empty = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

    [Theory]
    [InlineData(200)]
    [InlineData(401)]
    public async Task Response_arrives_while_the_client_is_still_uploading(int status)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        proxy.Application.Respond = _ => $"HTTP/1.1 {status} Early\r\nContent-Length: 0\r\n\r\n";
        var client = await proxy.ConnectAsAsync("api");

        Assert.Equal(status, await client.RequestAsync("POST /", "Content-Length: 1000"));
    }

    [Theory]
    [InlineData(Empty, 1)]
    [InlineData("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n", 2)]
    [InlineData("HTTP/1.1 200 OK\nContent-Length: 0\n\n", 2)]
    [InlineData("HTTP/1.1 304 Same\r\n\r\n", 1)]
    [InlineData("HTTP/1.1 304 Same\r\nTransfer-Encoding: chunked\r\n\r\n", 2)]
    [InlineData(Empty + "HTTP/1.1 500 For the next client\r\nContent-Length: 0\r\n\r\n", 2)]
    public async Task Connection_is_reused_only_after_a_regular_response(string response, int connections)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        proxy.Application.Respond = _ => response;
        var client = await proxy.ConnectAsAsync("api");

        var status = response.Contains("304", StringComparison.Ordinal) ? 304 : 200;
        Assert.Equal((status, status), (await client.GetAsync(), await client.GetAsync()));
        Assert.Equal(connections, (await proxy.StopAsync()).Connections);
    }

    [Theory]
    [InlineData("GET", 2)]
    [InlineData("POST", 1)]
    public async Task Connection_is_not_reused_after_a_body_that_the_application_may_have_ignored(
        string method,
        int connections
    )
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        proxy.Application.ReadsBodies = true;
        var client = await proxy.ConnectAsAsync("api");

        Assert.Equal(200, await client.SendAsync($"{method} / HTTP/1.1\r\nHost: web\r\nContent-Length: 1\r\n\r\na"));
        Assert.Equal(200, await client.GetAsync());

        var received = await proxy.StopAsync();
        var closes = received.Requests[0].Contains("Connection: close", StringComparison.Ordinal);
        Assert.Equal((connections, connections == 2), (received.Connections, closes));
    }

    [Fact]
    public async Task Connection_is_not_reused_after_a_response_that_came_before_the_end_of_the_request()
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        var uploader = await proxy.ConnectAsAsync("api");
        Assert.Equal(200, await uploader.RequestAsync("POST /", "Content-Length: 4"));

        // The proxy closes the client's connection after it has forwarded the rest of the upload.
        Assert.Equal(TestClient.Closed, await uploader.SendAsync("rest"));
        Assert.Equal(200, await (await proxy.ConnectAsAsync("api")).GetAsync());

        var received = await proxy.StopAsync();
        Assert.Equal(2, received.Connections);
        Assert.Contains("rest", received.Requests);
    }

    [Theory]
    [InlineData("GET", 0, 200)]
    [InlineData("DELETE", 0, 200)]
    [InlineData("PUT", 65_536, 200)]
    [InlineData("PUT", 65_537, 503)]
    [InlineData("POST", 0, 503)]
    [InlineData("PATCH", 1, 503)]
    public async Task Small_idempotent_request_is_resent_if_the_application_closes_a_reused_connection(
        string method,
        int length,
        int expected
    )
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        var count = 0;
        proxy.Application.ReadsBodies = true;
        proxy.Application.Respond = _ => Interlocked.Increment(ref count) == 2 ? null : Empty;
        var client = await proxy.ConnectAsAsync("api");
        Assert.Equal(200, await client.GetAsync());

        var body = new StringBuilder().Append('a', length).ToString();
        var status = await client.SendAsync(
            $"{method} / HTTP/1.1\r\nHost: web\r\nContent-Length: {length}\r\n\r\n{body}"
        );

        var requests = (await proxy.StopAsync()).Requests;
        Assert.Equal((expected, expected == 200 ? 3 : 2), (status, requests.Count));
        Assert.EndsWith($"\r\n\r\n{body}", requests[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 3)]
    public async Task Request_is_never_resent_after_a_new_connection_has_closed(bool hasIdleConnection, int requests)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        proxy.Application.Respond = static it => it.StartsWith("GET /closes", StringComparison.Ordinal) ? null : Empty;
        var client = await proxy.ConnectAsAsync("api");
        if (hasIdleConnection)
        {
            Assert.Equal(200, await client.GetAsync());
        }

        Assert.Equal(503, await client.GetAsync("/closes"));
        Assert.Equal(requests, (await proxy.StopAsync()).Requests.Count);
    }

    [Fact]
    public async Task Proxy_writes_its_own_framing_and_drops_hop_by_hop_headers()
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        var client = await proxy.ConnectAsAsync("api");
        string[] headers =
        [
            "Connection: x-hop, content-length",
            "x-hop: 1",
            "Keep-Alive: 5",
            "TE: gzip",
            "Content-Length: 000",
        ];

        Assert.Equal(200, await client.GetAsync("/", headers));

        var lines = Assert
            .Single((await proxy.StopAsync()).Requests)
            .Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(
            ["GET / HTTP/1.1", "Host: web", "Content-Length: 0"],
            lines.Where(static it =>
                !it.StartsWith("x-forwarded", StringComparison.Ordinal)
                && !it.StartsWith("x-request-id", StringComparison.Ordinal)
            )
        );
    }
}
