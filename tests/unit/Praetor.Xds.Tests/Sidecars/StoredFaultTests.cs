using Envoy.Extensions.Filters.Http.Rbac.V3;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Mesh;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>What a sidecar gets for the mistakes that a Consul server has accepted.</summary>
public sealed class StoredFaultTests
{
    private const string Public = "public_listener";

    /// <summary>Bug: the extension was left out, which turned authorization off, or the stream was closed.</summary>
    [Theory]
    [InlineData("false", "'HttpService':{'Target':{'URI':'localhost:1'}},'StatusOnError':451")]
    [InlineData("true", "'HttpService':{'Target':{'URI':'localhost:1'}},'StatusOnError':451")]
    [InlineData("false", "'HttpService':{'Target':{'URI':'remote:1'}}")]
    public void Invalid_ext_authz_denies_the_requests_of_its_listeners(string isRequired, string config)
    {
        var proxy = new RenderedSidecar(
            $"{Http},'EnvoyExtensions':[{{'Name':'builtin/ext-authz','Required':{isRequired},'Arguments':{{'Config':{{{config}}}}}}}]"
        );

        var rules = proxy.UnpackManager(Public).HttpFilters[^2].TypedConfig.Unpack<RBAC>().Rules;
        Assert.Equal(new() { Action = Envoy.Config.Rbac.V3.RBAC.Types.Action.Allow }, rules);
        Assert.Equal("router", proxy.FormatFilters("a:"));
    }

    [Fact]
    public void Invalid_outbound_ext_authz_leaves_the_public_listener_alone()
    {
        var proxy = new RenderedSidecar(
            "'EnvoyExtensions':[{'Name':'builtin/ext-authz','Arguments':{'ListenerType':'outbound'}}]"
        );

        Assert.Equal(
            ["rbac router", "rbac tcp_proxy", "rbac tcp_proxy"],
            [proxy.FormatFilters("a:"), proxy.FormatFilters("b:"), proxy.FormatFilters(Public)]
        );
    }

    /// <summary>Bug: the proxy rejected the listener, or all requests of the source were denied.</summary>
    [Theory]
    [InlineData("e30=")]
    [InlineData("bm8gSlNPTg==")]
    public void Provider_without_usable_keys_denies_only_the_requests_that_need_it(string keys)
    {
        var provider = Entry<JwtProvider>(
            ConfigEntryKinds.JwtProvider,
            $"{{'Name':'p','JSONWebKeySet':{{'Local':{{'JWKS':'{keys}'}}}}}}"
        );
        var source = Json<IntentionSource>(
            "{'Permissions':[{'Action':'allow','HTTP':{'PathPrefix':'/admin'},'JWT':{'Providers':[{'Name':'p'}]}},{'Action':'allow'}]}"
        );
        var proxy = new RenderedSidecar(Http, provider)
        {
            Peers = it =>
                it is IntentionsQuery
                    ? (Intention[])[new() { SourceName = "a", Permissions = source.Permissions }]
                    : null,
        };

        var policy = proxy
            .UnpackManager(Public)
            .HttpFilters[0]
            .TypedConfig.Unpack<RBAC>()
            .Rules.Policies.Values.Single();
        Assert.Equal("rbac header_to_metadata router", proxy.FormatFilters(Public));
        Assert.Equal(
            [true, false],
            policy.Permissions.Select(it => it.ToString().Contains("jwt_payload_p", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("'AccessLogs':{'Enabled':true,'TextFormat':'%STATUS%'}")]
    [InlineData("'Config':{'envoy_local_cluster_json':'{'}")]
    [InlineData("'Config':{'bind_port':70000}")]
    public void Invalid_setting_that_authorizes_nothing_counts_as_unset(string fields)
    {
        var proxy = new RenderedSidecar(fields);

        Assert.True(proxy.Resources.IsSameAs(new RenderedSidecar("'Mode':''").Resources));
        Assert.Single(proxy.State.Notes);
        Assert.False(proxy.State.IsPartial);
    }

    [Fact]
    public void Invalid_custom_public_listener_is_closed_and_the_upstreams_are_served()
    {
        var proxy = new RenderedSidecar("'Config':{'envoy_public_listener_json':'{'}");

        Assert.Equal(["a:127.0.0.1:1", "b:127.0.0.1:2"], proxy.Resources[ResourceType.Listener].Keys);
    }

    [Theory]
    [InlineData(60, false)]
    [InlineData(100, true)]
    public void Routes_that_are_too_large_together_return_500(int count, bool isTooLarge)
    {
        var routes = string.Join(',', Enumerable.Repeat("{}", count));
        var proxy = new RenderedSidecar(
            Http,
            AllHttp,
            Entry<ServiceRouter>(ConfigEntryKinds.ServiceRouter, $"{{'Name':'a','Routes':[{routes}]}}"),
            Entry<ServiceSplitter>(
                ConfigEntryKinds.ServiceSplitter,
                $"{{'Name':'a','Splits':[{{'Weight':100,'RequestHeaders':{{'Remove':['{new string('h', 50_000)}']}}}}]}}"
            )
        );

        Assert.Equal(isTooLarge, proxy.ParseRoutes("a") is [{ DirectResponse.Status: 500 }]);
    }
}
