using Envoy.Config.Route.V3;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Upstreams;
using Xunit;

namespace Praetor.Proxy.Tests.Authorization;

public sealed class RepeatedHeaderTests
{
    [Theory]
    [InlineData("team-b", "team-a|team-b")]
    [InlineData("admin", "team-a,admin")]
    public void Application_gets_separate_values_only_if_the_permission_allows_each_of_them(
        string second,
        string expected
    )
    {
        var request = new RequestAttributes("GET", "/", new HeaderDictionary { ["x-role"] = $"team-a,{second}" })
        {
            RepeatedHeaders = new() { ["x-role"] = new(["team-a", second]) },
        };
        var allows = CompiledMatchers.Compile(
            new HeaderMatcher { Name = "x-role", PrefixMatch = "team-" },
            denies: false
        );

        Assert.True(allows(request));

        Assert.Equal(expected, Forward(request));
    }

    [Theory]
    [InlineData("set", "set")]
    [InlineData("a,b|added", "a|b|added")]
    public void Changes_of_a_route_apply_to_the_separate_values(string changed, string expected)
    {
        var request = new RequestAttributes("GET", "/", new HeaderDictionary { ["x-role"] = changed.Split('|') })
        {
            RepeatedHeaders = new() { ["x-role"] = new(["a", "b"]) },
        };

        Assert.Equal(expected, Forward(request));
    }

    private static string Forward(RequestAttributes request)
    {
        var outgoing = new OutgoingRequest
        {
            Method = request.Method,
            Target = request.Target,
            Authority = "web",
            Headers = request.Headers,
            RepeatedHeaders = request.RepeatedHeaders,
        };
        return string.Join('|', outgoing.ForwardedHeaders(joinsValues: false).Select(static it => it.Value));
    }
}
