using Envoy.Extensions.Filters.Http.LocalRatelimit.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Model.ConfigEntries;
using Xunit;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>The limits on the rate of requests and on the size of their headers.</summary>
public sealed class RequestLimitsTests
{
    private const string Public = "public_listener";

    [Fact]
    public void Allowed_requests_take_tokens_from_the_bucket_of_their_route()
    {
        var proxy = With(
            "'RequestsPerSecond':5,'Routes':[{'PathExact':'/a','RequestsPerSecond':1,'RequestsMaxBurst':3},{'PathRegex':'/b.*','RequestsPerSecond':2}]"
        );

        var manager = proxy.UnpackManager(Public);
        var routes = manager.RouteConfig.VirtualHosts[0].Routes;
        Assert.Equal("rbac local_ratelimit header_to_metadata router", proxy.FormatFilters(Public));
        Assert.Equal((5, 5), UnpackBucket(manager.HttpFilters[1].TypedConfig));
        Assert.Equal(
            ("/a", "/b.*", "/"),
            (routes[0].Match.Path, routes[1].Match.SafeRegex.Regex, routes[2].Match.Prefix)
        );
        Assert.Equal([(1, 3), (2, 2)], routes.SelectMany(it => it.TypedPerFilterConfig.Values).Select(UnpackBucket));
        Assert.All(routes, it => Assert.Equal("local_app", it.Route_.Cluster));
        Assert.Equal("router", proxy.FormatFilters("a:"));
    }

    [Fact]
    public void Only_the_route_that_Envoy_would_reject_is_omitted()
    {
        var proxy = With(
            "'Routes':[{'PathRegex':'(','RequestsPerSecond':1},{'PathPrefix':'/a','RequestsPerSecond':2}]"
        );

        var manager = proxy.UnpackManager(Public);
        Assert.Equal(["/a", "/"], manager.RouteConfig.VirtualHosts[0].Routes.Select(it => it.Match.Prefix));
        Assert.Null(manager.HttpFilters[1].TypedConfig.Unpack<LocalRateLimit>().TokenBucket);
        Assert.Contains("a route is left out", Assert.Single(proxy.State.Notes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(96, 96u)]
    [InlineData(9000, null)]
    public void Header_size_limit_applies_in_both_directions_if_Envoy_allows_it(int setting, uint? sent)
    {
        var proxy = new RenderedSidecar($"'Config':{{'protocol':'http','max_request_headers_kb':{setting}}}");

        Assert.Equal(
            (sent, sent),
            (proxy.UnpackManager(Public).MaxRequestHeadersKb, proxy.UnpackManager("a:").MaxRequestHeadersKb)
        );
        Assert.Equal(sent is null, proxy.State.Notes.Count > 0);
    }

    private static (int Rate, int Size) UnpackBucket(Any config)
    {
        var limit = config.Unpack<LocalRateLimit>();
        Assert.Equal(
            (100u, 100u),
            (limit.FilterEnabled.DefaultValue.Numerator, limit.FilterEnforced.DefaultValue.Numerator)
        );
        return ((int)(limit.TokenBucket.TokensPerFill ?? 0), (int)limit.TokenBucket.MaxTokens);
    }

    private static RenderedSidecar With(string limits) =>
        new(
            Http,
            ConfigEntry.Create(
                ConfigEntryKinds.ServiceDefaults,
                Json<ServiceDefaults>("{'Name':'web','RateLimits':{'InstanceLevel':{" + limits + "}}}")
            )
        );
}
