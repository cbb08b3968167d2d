using Praetor.Foundation.Wire;
using Praetor.Mesh.Findings;
using Praetor.Mesh.Gateways;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Xunit;
using static Praetor.Mesh.Tests.Entries.TestEntries;

namespace Praetor.Mesh.Tests.Gateways;

/// <summary>What the recordings of Consul 1.16 (<c>config_entries_api_gateway</c>) do not show.</summary>
public sealed class ApiGatewayPlanTests
{
    private static readonly ConfigEntry Gateway = Entry(
        "api-gateway",
        "gw",
        "'Listeners':[{'Name':'l','Port':1,'Protocol':'http'}]"
    );

    [Theory]
    [InlineData("{'Services':[{'Name':'web'}]}", "Accepted Bound")]
    [InlineData("{'Services':[{'Name':'raw'},{'Name':'web'}]}", "InvalidDiscoveryChain FailedToBind")]
    [InlineData(
        "{'Services':[{'Name':'web','Filters':{'JWT':{'Providers':[{'Name':'p'}]}}}]}",
        "Accepted JWTProvidersNotFound"
    )]
    public void Route_binds_only_if_all_its_services_and_JWT_providers_are_valid(string rule, string reasons)
    {
        var settled = Settle(AllHttp, Entry("service-defaults", "raw", "'Protocol':'tcp'"), Gateway, Route(rule));

        Assert.Equal(reasons, FormatReasons(Find<HttpRoute>(settled, "http-route").Status));
        Assert.Equal(
            reasons == "Accepted Bound",
            Find<BoundApiGateway>(settled, "bound-api-gateway").Services?.ContainsKey("web")
        );
    }

    /// <summary>Bug: service-defaults with only a connection limit closed the route for all its services.</summary>
    [Fact]
    public void Service_defaults_without_a_protocol_inherit_the_protocol_of_proxy_defaults()
    {
        var settled = Settle(
            AllHttp,
            Entry("service-defaults", "plain"),
            Gateway,
            Route("{'Services':[{'Name':'plain'}]}")
        );

        Assert.Equal("Accepted Bound", FormatReasons(Find<HttpRoute>(settled, "http-route").Status));
    }

    /// <summary>Bug: <c>status</c> did not say that a route was rejected, or why.</summary>
    [Theory]
    [InlineData("{'Services':[{'Name':'web'}]}", null)]
    [InlineData("{'Services':[{'Name':'raw'}]}", "(to raw): route protocol does not match targeted service protocol")]
    [InlineData(
        "{'Services':[{'Name':'web','Filters':{'JWT':{'Providers':[{'Name':'p'}]}}}]}",
        "(to web): JWT provider \"p\" not found"
    )]
    public void Finding_names_the_gateway_of_a_rejected_route_and_the_cause(string rule, string? cause)
    {
        var settled = Settle(AllHttp, Entry("service-defaults", "raw", "'Protocol':'tcp'"), Gateway, Route(rule));

        var findings = RouteFindings.List(settled.Where(static it => it.Kind == "http-route"));

        Assert.Equal(
            cause is null ? [] : [$"gw: http-route r {cause}"],
            findings.Select(static it => $"{it.Service}: {it.Detail}")
        );
    }

    [Fact]
    public void Gateway_whose_JWT_provider_is_missing_binds_no_route()
    {
        var guarded = Entry(
            "api-gateway",
            "gw",
            "'Listeners':[{'Name':'l','Port':1,'Protocol':'http','Override':{'JWT':{'Providers':[{'Name':'p'}]}}}]"
        );

        var settled = Settle(AllHttp, guarded, Route("{'Services':[{'Name':'web'}]}"));

        Assert.Equal(
            "InvalidJWTProviders NoConflict InvalidJWTProviderRef",
            FormatReasons(Find<ApiGateway>(settled, "api-gateway").Status)
        );
        Assert.Null(Find<BoundApiGateway>(settled, "bound-api-gateway").Listeners?[0].Routes);
    }

    /// <summary>Bug: the first leader after a migration sorted the routes that Consul had bound.</summary>
    [Fact]
    public void Bound_routes_keep_their_order()
    {
        const string Rule = "{'Services':[{'Name':'web'}]}";

        var settled = Settle([.. Settle(AllHttp, Gateway, Route(Rule, "b")), Route(Rule, "a")]);

        var bound = Find<BoundApiGateway>(settled, "bound-api-gateway");
        Assert.Equal(["b", "a"], bound.Listeners?[0].Routes?.Select(static it => it.Name));
        Assert.Equal(["b", "a"], bound.Services?["web"]?.Select(static it => it.Name));
    }

    private static ConfigEntry Route(string rule, string name = "r") =>
        Entry("http-route", name, $"'Parents':[{{'Name':'GW'}}],'Rules':[{rule}]");

    /// <summary>The entries after the plan's writes, which must leave nothing to do at a later time.</summary>
    private static List<ConfigEntry> Settle(params ConfigEntry[] entries)
    {
        List<ConfigEntry> settled =
        [
            .. ApiGatewayPlan.Changes(BuildSet(entries), new GoTime(1, 0, GoTime.Utc)).Select(static it => it.Entry),
            .. entries,
        ];
        Assert.Empty(ApiGatewayPlan.Changes(BuildSet(settled), new GoTime(2, 0, GoTime.Utc)));
        return settled;
    }

    private static T Find<T>(List<ConfigEntry> entries, string kind)
        where T : class, IWireRecord<T> => entries.First(it => it.Kind == kind).As<T>();

    private static string FormatReasons(EntryStatus status) =>
        string.Join(' ', (status.Conditions ?? []).Select(static it => it.Reason));
}
