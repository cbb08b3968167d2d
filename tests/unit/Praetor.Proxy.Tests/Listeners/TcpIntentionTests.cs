using Praetor.Proxy.Tests.Loopback;
using Xunit;
using static Praetor.Proxy.Tests.Loopback.TestClient;

namespace Praetor.Proxy.Tests.Listeners;

/// <summary>A running proxy applies intentions to new and to open TCP connections.</summary>
public sealed class TcpIntentionTests
{
    [Theory]
    // Default allow, and an intention that denies "bad".
    [InlineData("intentions-l4-deny", "good", 200)]
    [InlineData("intentions-l4-deny", "bad-2", 200)]
    [InlineData("intentions-l4-deny", "bad", Closed)]
    // Default deny, and an intention that allows "good".
    [InlineData("intentions-default-deny-l4", "good", 200)]
    [InlineData("intentions-default-deny-l4", "good-2", Closed)]
    [InlineData("intentions-default-deny-l4", "other", Closed)]
    [InlineData("intentions-default-deny-none", "good", Closed)]
    // An intention for one service takes precedence over an intention for all services.
    [InlineData("intentions-l4-allow-deny-wildcard", "good", 200)]
    [InlineData("intentions-l4-allow-deny-wildcard", "other", Closed)]
    [InlineData("intentions-default-deny-wildcard-allow", "other", 200)]
    [InlineData("intentions-default-deny-wildcard-allow", "bad", Closed)]
    public async Task Connection_reaches_the_application_only_if_the_intentions_allow_it(
        string recording,
        string source,
        int expected
    )
    {
        await using var proxy = await TestProxy.StartAsync(new ProxyConfig(recording));
        var client = await proxy.ConnectAsAsync(source);

        await proxy.AssertOutcomeAsync(expected, await client.GetAsync());
    }

    [Theory]
    [InlineData("intentions-l4-deny")]
    [InlineData("intentions-default-deny-l4")]
    public async Task New_intentions_close_only_the_open_connections_that_they_deny(string recording)
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.TcpSidecar());
        var good = await proxy.ConnectAsAsync("good");
        var bad = await proxy.ConnectAsAsync("bad");
        Assert.Equal(200, await good.GetAsync());
        Assert.Equal(200, await bad.GetAsync());

        Assert.Empty(proxy.Apply(new ProxyConfig(recording)));

        Assert.Equal(Closed, await bad.SendAsync(""));
        Assert.Equal(Closed, await bad.GetAsync());
        Assert.Equal(200, await good.GetAsync());
        Assert.Equal(3, (await proxy.StopAsync()).Requests.Count);
    }

    [Fact]
    public async Task Open_TCP_connection_is_closed_when_the_service_changes_to_HTTP()
    {
        await using var proxy = await TestProxy.StartAsync(ProxyConfig.TcpSidecar());
        var client = await proxy.ConnectAsAsync("api");
        Assert.Equal(200, await client.GetAsync());

        // The proxy could not apply HTTP intentions to a connection that it relays as bytes.
        Assert.Empty(proxy.Apply(new ProxyConfig("intentions-l7-permissions")));

        Assert.Equal(Closed, await client.SendAsync(""));
        Assert.Single((await proxy.StopAsync()).Requests);
    }
}
