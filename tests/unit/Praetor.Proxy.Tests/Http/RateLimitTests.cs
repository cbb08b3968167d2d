using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.Http;

/// <summary>A running proxy enforces the rate limits of a service and of its routes.</summary>
public sealed class RateLimitTests
{
    private const string FilterName = "envoy.filters.http.local_ratelimit";

    [Theory]
    // The service allows a burst of two requests, and then one request in each second.
    [InlineData("/ /", 0, 200)]
    [InlineData("/ / /", 0, 429)]
    [InlineData("/ / /", 900, 429)]
    [InlineData("/ / /", 1000, 200)]
    // The route /login has a separate bucket with a burst of one request.
    [InlineData("/ / /login", 0, 200)]
    [InlineData("/login /login", 0, 429)]
    public async Task Last_request_is_rejected_if_its_bucket_is_empty(string paths, int pauseMilliseconds, int expected)
    {
        await using var proxy = await TestProxy.StartAsync(LimitedSidecar());
        var requests = paths.Split(' ');
        var first = await proxy.ConnectAsAsync("api");
        foreach (var path in requests[..^1])
        {
            Assert.Equal(200, await first.GetAsync(path));
        }

        proxy.Clock.Advance(TimeSpan.FromMilliseconds(pauseMilliseconds));

        // All clients share the buckets.
        var second = await proxy.ConnectAsAsync("other");
        Assert.Equal(expected, await second.GetAsync(requests[^1]));
        var count = expected == 200 ? requests.Length : requests.Length - 1;
        Assert.Equal(count, (await proxy.StopAsync()).Requests.Count);
    }

    /// <summary>No recording has rate limits, so this follows <c>RequestLimits</c> of the xDS server.</summary>
    private static ProxyConfig LimitedSidecar() =>
        ProxyConfig
            .HttpSidecar()
            .With(
                "HttpConnectionManager",
                $$"""
                'httpFilters': [
                  { 'name': '{{FilterName}}', 'typedConfig': {{FormatBucket(burst: 2)}} },
                  { 'typedConfig': { '@type': 'type.googleapis.com/envoy.extensions.filters.http.router.v3.Router' } }
                ]
                """
            )
            .With(
                "virtualHosts",
                $$"""
                'routes': [
                  {
                    'match': { 'path': '/login' },
                    'route': { 'cluster': 'local_app' },
                    'typedPerFilterConfig': { '{{FilterName}}': {{FormatBucket(burst: 1)}} }
                  },
                  { 'match': { 'prefix': '/' }, 'route': { 'cluster': 'local_app' } }
                ]
                """
            );

    private static string FormatBucket(int burst) =>
        $$"""
            {
              '@type': 'type.googleapis.com/envoy.extensions.filters.http.local_ratelimit.v3.LocalRateLimit',
              'tokenBucket': { 'maxTokens': {{burst}}, 'tokensPerFill': 1, 'fillInterval': '1s' },
              'filterEnabled': { 'defaultValue': { 'numerator': 100 } },
              'filterEnforced': { 'defaultValue': { 'numerator': 100 } }
            }
            """;
}
