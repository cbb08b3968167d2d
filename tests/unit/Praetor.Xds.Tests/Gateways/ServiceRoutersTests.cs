using System.Text.RegularExpressions;
using Envoy.Config.Route.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Routing;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;

namespace Praetor.Xds.Tests.Gateways;

/// <summary>An API gateway follows the weights of a rule, and the routers of the rule's services.</summary>
public sealed class ServiceRoutersTests
{
    private const string ToA = "'Services':[{'Name':'a'}]";
    private const string Shop = "'Matches':[{'Path':{'Match':'prefix','Value':'/shop'}}],";
    private const string Exact = "'Matches':[{'Path':{'Match':'exact','Value':'/v2/x'}}],";
    private const string Pattern = "'Matches':[{'Path':{'Match':'regex','Value':'/.*/x'}}],";
    private const string ToRoot = "'Filters':{'URLRewrite':{'Path':'/'}},";
    private const string ToV2 = "'Filters':{'URLRewrite':{'Path':'/v2'}},";

    /// <summary>Bug: sidecars followed the router, and the gateway did not.</summary>
    [Theory]
    [InlineData("", "'PathPrefix':'/'", "", "/x", "b /x")]
    [InlineData("", "'PathPrefix':'/v2'", "", "/x", "a /x")]
    [InlineData("", "'PathPrefix':'/v2'", "/new", "/v2/x?q", "b /new/x?q")]
    [InlineData("", "'PathPrefix':'/v2','CaseInsensitive':true", "/new", "/V2/x", "b /new/x")]
    [InlineData("", "'PathExact':'/v2'", "", "/v2?q", "b /v2?q")]
    [InlineData("", "'PathExact':'/v2'", "", "/v2/x", "a /v2/x")]
    [InlineData(Shop, "'PathPrefix':'/v2'", "", "/v2", "none")]
    [InlineData(Shop, "'PathPrefix':'/sh'", "/dr", "/shop/x", "b /drop/x")]
    [InlineData(Shop, "'PathRegex':'.*/x'", "", "/shop/x", "b /shop/x")]
    [InlineData(Shop, "'PathRegex':'.*/x'", "", "/admin/x", "none")]
    [InlineData(Shop + ToRoot, "'PathPrefix':'/v2'", "", "/shop/v2/x", "b /v2/x")]
    [InlineData(Shop + ToRoot, "'PathPrefix':'/v2'", "/new", "/shop/v2/x", "b /new/x")]
    [InlineData(Shop + ToRoot, "'PathPrefix':'/shop'", "", "/shop/x", "a /x")]
    [InlineData(Shop + ToRoot, "'PathPrefix':'/'", "", "/shop", "b /")]
    [InlineData(Shop + ToV2, "'PathPrefix':'/v2'", "", "/shop/x", "b /v2/x")]
    [InlineData(Exact, "'PathPrefix':'/v2'", "/new", "/v2/x", "b /new/x")]
    [InlineData(Exact, "'PathRegex':'/v[0-9]'", "", "/v2/x", "a /v2/x")]
    [InlineData(Exact + ToV2, "'PathRegex':'/v[0-9]'", "", "/v2/x", "b /v2")]
    [InlineData(Pattern, "'PathPrefix':'/v2'", "/new", "/v2/x", "b /new/x")]
    [InlineData(Pattern, "'PathPrefix':'/v2'", "", "/v2/y", "none")]
    public void Router_sees_the_requests_of_the_rule_after_its_rewrite(
        string rule,
        string match,
        string rewrite,
        string target,
        string expected
    )
    {
        var gateway = Render(rule + ToA, Router("a", match, $"'Service':'b','PrefixRewrite':'{rewrite}'"));

        Assert.Equal(expected, Send(gateway, target));
    }

    [Theory]
    [InlineData(Pattern)]
    [InlineData(Shop + ToV2)]
    public void Route_that_Envoy_cannot_combine_with_the_rule_is_left_out_with_a_note(string rule)
    {
        var gateway = Render(rule + ToA, Router("a", "'PathRegex':'.*'", "'Service':'b'"));

        Assert.StartsWith("a ", Send(gateway, "/shop/x"), StringComparison.Ordinal);
        Assert.Contains("route 0 of the service-router \"a\" is left out", gateway.Notes, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/", "a=2500,c=7500 /")]
    [InlineData("/v", "b=2500,c=7500 /v")]
    [InlineData("/v2", "b=2500,d=7500 /v2")]
    public void Each_service_of_a_rule_follows_its_own_router(string target, string expected)
    {
        var gateway = Render(
            "'Services':[{'Name':'a','Weight':1},{'Name':'c','Weight':3}]",
            Router("a", "'PathPrefix':'/v'", "'Service':'b'"),
            Router("c", "'PathPrefix':'/v2'", "'Service':'d'")
        );

        Assert.Equal(expected, Send(gateway, target));
    }

    [Fact]
    public void Route_of_a_router_keeps_the_JWT_and_the_filters_of_the_rule()
    {
        var gateway = Render(
            "'Filters':{'JWT':{'Providers':[{'Name':'p'}]},'TimeoutFilter':{'RequestTimeout':3000000000},"
                + $"'Headers':[{{'Set':{{'x-rule':'1'}} }}]}},{ToA}",
            Router(
                "a",
                "'Header':[{'Name':'x-canary','Present':true}]",
                "'Service':'b','RequestTimeout':'9s','NumRetries':2,'RequestHeaders':{'Set':{'x-router':'1'}}"
            )
        );

        var routes = gateway.Routes[0].VirtualHosts[0].Routes;
        Assert.Equal("x-canary", Assert.Single(routes[0].Match.Headers).Name);
        Assert.Equal(routes[1].TypedPerFilterConfig.Single(), routes[0].TypedPerFilterConfig.Single());
        Assert.Equal((3, 2u), (routes[0].Route_.Timeout.Seconds, routes[0].Route_.RetryPolicy.NumRetries));
        Assert.Equal(["x-router", "x-rule"], routes[0].RequestHeadersToAdd.Select(it => it.Header.Key));
    }

    /// <summary>Bug: the weight 0 counted as 1.</summary>
    [Theory]
    [InlineData(0, 1, "c=10000 /")]
    [InlineData(0, 0, "a=5000,c=5000 /")]
    public void Service_with_the_weight_0_gets_requests_only_if_no_service_has_a_weight(int a, int c, string expected)
    {
        var gateway = Render($"'Services':[{{'Name':'a','Weight':{a}}},{{'Name':'c','Weight':{c}}}]");

        Assert.Equal(expected, Send(gateway, "/"));
    }

    /// <summary>Bug: the first split got the rounding error.</summary>
    [Fact]
    public void Split_with_the_weight_0_gets_no_request()
    {
        var splitter = Entry<ServiceSplitter>(
            ConfigEntryKinds.ServiceSplitter,
            "{'Name':'a','Splits':[{'Weight':0},{'Weight':50,'Service':'b'},{'Weight':49.99,'Service':'c'}]}"
        );

        Assert.StartsWith("a=0,b=500", Send(Render(ToA, splitter), "/"), StringComparison.Ordinal);
    }

    private static ConfigEntry Router(string name, string match, string destination) =>
        Entry<ServiceRouter>(
            ConfigEntryKinds.ServiceRouter,
            $$"""{'Name':'{{name}}','Routes':[{'Match':{'HTTP':{ {{match}} } },'Destination':{ {{destination}} } }]}"""
        );

    private static RenderedGateway Render(string rule, params ConfigEntry[] more)
    {
        var route = GivenNodes.Choose<HttpRoute>($$"""{'Name':'r','Rules':[{ {{rule}} }]}""", new Random(0));
        ConfigEntry[] entries =
        [
            AllHttp,
            Entry<ApiGateway>(
                ConfigEntryKinds.ApiGateway,
                "{'Name':'gw','Listeners':[{'Name':'l','Port':80,'Protocol':'http'}]}"
            ),
            Entry<BoundApiGateway>(
                ConfigEntryKinds.BoundApiGateway,
                "{'Name':'gw','Listeners':[{'Name':'l','Routes':[{'Kind':'http-route','Name':'r'}]}]}"
            ),
            ConfigEntry.Create(route.Kind, route.Normalize()),
            .. more,
        ];
        return new(ServiceKinds.ApiGateway, new GivenNodes(entries));
    }

    /// <summary>Routes a request as Envoy does, and returns its services and the target that they receive.</summary>
    private static string Send(RenderedGateway gateway, string target)
    {
        var path = target.Split('?')[0];
        var route = gateway.Routes[0].VirtualHosts[0].Routes.FirstOrDefault(it => Matches(it.Match, target, path));
        if (route?.Route_ is not { } action)
        {
            return "none";
        }

        var services = action.WeightedClusters?.Clusters.Select(it => $"{it.Name[0]}={it.Weight}");
        var forwarded = action switch
        {
            { PrefixRewrite: [_, ..] } => action.PrefixRewrite
                + target[(route.Match.HasPrefix ? route.Match.Prefix : path).Length..],
            { RegexRewrite: { } rewrite } => Regex.Replace(
                path,
                rewrite.Pattern.Regex,
                rewrite.Substitution.Replace('\\', '$')
            ) + target[path.Length..],
            _ => target,
        };
        return $"{string.Join(',', services ?? [action.Cluster[..1]])} {forwarded}";
    }

    private static bool Matches(RouteMatch match, string target, string path)
    {
        StringMatcher ofPath = match switch
        {
            { HasPrefix: true } => new() { Prefix = match.Prefix },
            { HasPath: true } => new() { SafeRegex = new() { Regex = Regex.Escape(match.Path) } },
            _ => new() { SafeRegex = match.SafeRegex },
        };
        return Matches(ofPath, path) && match.Headers.All(it => it.Name == ":path" && Matches(it.StringMatch, target));
    }

    private static bool Matches(StringMatcher matcher, string text) =>
        matcher.HasPrefix
            ? text.StartsWith(
                matcher.Prefix,
                matcher.IgnoreCase ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal
            )
            : Regex.IsMatch(text, $"^(?:{matcher.SafeRegex.Regex})$");
}
