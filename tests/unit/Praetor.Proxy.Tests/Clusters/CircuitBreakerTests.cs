using Praetor.Proxy.Tests.Loopback;
using Xunit;
using static Praetor.Proxy.Tests.Loopback.TestClient;

namespace Praetor.Proxy.Tests.Clusters;

/// <summary>A running proxy enforces the limits of a cluster.</summary>
public sealed class CircuitBreakerTests
{
    private const string Tcp = "sidecar-no-upstreams";
    private const string Http = "public-listener-http";

    [Theory]
    [InlineData(Tcp, "'maxConnections':2", 200)]
    [InlineData(Tcp, "'maxConnections':1", Closed)]
    [InlineData(Http, "'maxRequests':2", 200)]
    [InlineData(Http, "'maxRequests':1", 503)]
    [InlineData(Http, "'maxConnections':2,'maxPendingRequests':0", 200)]
    [InlineData(Http, "'maxConnections':1,'maxPendingRequests':0", 503)]
    public async Task Second_client_is_rejected_while_the_first_uses_up_the_limit(
        string recording,
        string thresholds,
        int expected
    )
    {
        var config = new ProxyConfig(recording).With(
            "Cluster",
            $"'circuitBreakers':{{'thresholds':[{{{thresholds}}}]}}"
        );
        await using var proxy = await TestProxy.StartAsync(config);
        var first = await proxy.ConnectAsAsync("api");
        var held = first.GetAsync(TestApplication.HeldPath);
        await proxy.Application.HoldsRequestAsync();

        var second = await proxy.ConnectAsAsync("api");

        Assert.Equal(expected, await second.GetAsync());
        var received = await proxy.StopAsync();
        var count = expected == 200 ? 2 : 1;
        Assert.Equal((count, count), (received.Connections, received.Requests.Count));
        await held;
    }
}
