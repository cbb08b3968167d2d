using Praetor.Proxy.Tests.Loopback;
using Xunit;
using static Praetor.Proxy.Tests.Loopback.TestClient;

namespace Praetor.Proxy.Tests.Listeners;

/// <summary>A running proxy enforces <c>MaxInboundConnections</c>.</summary>
public sealed class ConnectionLimitTests
{
    [Theory]
    [InlineData(2, 200)]
    [InlineData(1, Closed)]
    public async Task Second_connection_is_closed_if_it_exceeds_the_limit(int limit, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(SidecarWith(limit));
        var first = await proxy.ConnectAsAsync("api");
        Assert.Equal(200, await first.GetAsync());

        var second = await proxy.ConnectAsAsync("api");

        Assert.Equal(expected, await second.GetAsync());
        Assert.Equal(limit, (await proxy.StopAsync()).Requests.Count);
    }

    [Fact]
    public async Task Open_connections_still_count_after_the_listener_is_replaced()
    {
        await using var proxy = await TestProxy.StartAsync(SidecarWith(limit: 2));
        var first = await proxy.ConnectAsAsync("api");
        Assert.Equal(200, await first.GetAsync());

        Assert.Empty(proxy.Apply(SidecarWith(limit: 1)));
        var second = await proxy.ConnectAsAsync("api");

        Assert.Equal(Closed, await second.GetAsync());
        Assert.Single((await proxy.StopAsync()).Requests);
    }

    private static ProxyConfig SidecarWith(int limit) =>
        new ProxyConfig("service-defaults-limits").With("ConnectionLimit", $"'maxConnections':{limit}");
}
