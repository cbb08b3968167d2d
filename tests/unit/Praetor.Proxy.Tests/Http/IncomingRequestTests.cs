using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.Http;

/// <summary>A running proxy rejects requests that the intentions and the application could read differently.</summary>
public sealed class IncomingRequestTests
{
    private const string Get = "GET / HTTP/1.1\r\nHost: web\r\n";
    private const string Post = "POST / HTTP/1.1\r\nHost: web\r\n";

    [Theory]
    [InlineData(Get + "\r\n", 200)]
    [InlineData("get / HTTP/1.1\r\nHost: web\r\n\r\n", 400)]
    [InlineData("GET / HTTP/1.0\r\nHost: web\r\n\r\n", 426)]
    [InlineData("GET / HTTP/1.1\r\nHost:\r\n\r\n", 400)]
    [InlineData("GET / HTTP/1.1\r\nHost: web:%2f\r\n\r\n", 400)]
    [InlineData("GET /a#b HTTP/1.1\r\nHost: web\r\n\r\n", 400)]
    [InlineData("CONNECT web:80 HTTP/1.1\r\nHost: web:80\r\n\r\n", 404)]
    [InlineData(Get + "x-a: b\vc\r\n\r\n", 400)]
    [InlineData(Get + "Connection: upgrade\r\nUpgrade: h2c\r\n\r\n", 200)]
    [InlineData(Get + "Connection: upgrade\r\nUpgrade: other\r\n\r\n", 403)]
    [InlineData(Post + "Content-Length: 0\r\n\r\n", 200)]
    [InlineData(Post + "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", 400)]
    [InlineData(Post + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n", 501)]
    public async Task Ambiguous_request_does_not_reach_the_application(string request, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.HttpSidecar());
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.SendAsync(request));
    }

    [Theory]
    [InlineData("GET / HTTP/1.0\r\nHost: web\r\n\r\n", 200)]
    [InlineData("OPTIONS / HTTP/1.0\r\n\r\n", 200)]
    [InlineData("GET / HTTP/1.0\r\nConnection: upgrade\r\nUpgrade: websocket\r\n\r\n", 200)]
    [InlineData("POST / HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", 400)]
    public async Task Outbound_listener_forwards_HTTP_1_0_as_HTTP_1_1(string request, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(
            ProxyConfig.HttpSidecar().With("Listener", "'trafficDirection':'OUTBOUND'")
        );
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.SendAsync(request));
        foreach (var forwarded in (await proxy.StopAsync()).Requests)
        {
            Assert.Contains(" / HTTP/1.1\r\nHost: ", forwarded, StringComparison.Ordinal);
            Assert.DoesNotContain("upgrade", forwarded, StringComparison.OrdinalIgnoreCase);
        }
    }

    [Theory]
    [InlineData(false, "X-Envoy-Internal: true", false)]
    [InlineData(false, "x-envoy-original-path: /admin", false)]
    [InlineData(false, "x-envoy-external-address: 10.0.0.1", true)]
    [InlineData(true, "x-envoy-original-path: /admin", true)]
    public async Task Only_another_proxy_can_send_the_internal_headers_of_Envoy(
        bool isProxy,
        string header,
        bool isForwarded
    )
    {
        var config = ProxyConfig.HttpSidecar();
        await using var proxy = await TestProxy.StartAsync(
            isProxy ? config : config.With("filterChains", "'transportSocket':null")
        );
        var client = await (isProxy ? proxy.ConnectAsAsync("api") : proxy.ConnectAsync(tls: null));

        await proxy.AssertOutcomeAsync(200, await client.GetAsync("/", header));
        var request = Assert.Single((await proxy.StopAsync()).Requests);
        Assert.Equal(isForwarded, request.Contains(header, StringComparison.OrdinalIgnoreCase));
    }

    [Theory]
    [InlineData("ALLOW", "x_role: admin", 200, true)]
    [InlineData("DROP_HEADER", "x_role: admin", 200, false)]
    [InlineData("REJECT_REQUEST", "x-role: admin", 200, true)]
    [InlineData("REJECT_REQUEST", "x_role: admin", 400, false)]
    public async Task Header_with_an_underscore_is_handled_as_configured(
        string action,
        string header,
        int expected,
        bool isForwarded
    )
    {
        var config = ProxyConfig
            .HttpSidecar()
            .With(
                "HttpConnectionManager",
                $"'commonHttpProtocolOptions':{{'headersWithUnderscoresAction':'{action}'}}"
            );
        await using var proxy = await TestProxy.StartAsync(config);
        var client = await proxy.ConnectAsAsync("api");

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync("/", header));
        var requests = (await proxy.StopAsync()).Requests;
        Assert.Equal(isForwarded, requests.Any(it => it.Contains(header, StringComparison.Ordinal)));
    }
}
