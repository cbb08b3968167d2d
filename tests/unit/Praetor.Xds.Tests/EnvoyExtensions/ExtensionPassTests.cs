using Envoy.Config.Cluster.V3;
using Envoy.Extensions.AccessLoggers.OpenTelemetry.V3;
using Envoy.Extensions.Filters.Http.ExtAuthz.V3;
using Envoy.Extensions.Filters.Http.Fault.V3;
using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.EnvoyExtensions;
using Praetor.Xds.Resources;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.EnvoyExtensions;

/// <summary>What the recordings of extensions do not show.</summary>
public sealed class ExtensionPassTests
{
    private const string Public = "public_listener";
    private const string Plain = "rbac header_to_metadata router";
    private const string Grpc = "'GrpcService':{'Target':{'URI':'127.0.0.1:9191'}}";
    private const string Lua = "'Name':'builtin/lua','Arguments':{'Listener':'inbound','Script':'x'}";

    [Theory]
    [InlineData("'Location':'First'", "rbac ext_authz header_to_metadata router")]
    [InlineData(
        "'Location':'BeforeFirstMatch','FilterName':'envoy.filters.http.rbac'",
        "rbac ext_authz header_to_metadata router"
    )]
    [InlineData("'Location':'Last'", "rbac header_to_metadata ext_authz router")]
    [InlineData(
        "'Location':'AfterLastMatch','FilterName':'envoy.filters.http.router'",
        "rbac header_to_metadata ext_authz router"
    )]
    [InlineData("'Location':'AfterFirstMatch','FilterName':'none'", Plain)]
    public void Extension_filter_is_placed_after_the_intentions_and_before_the_router(string place, string filters) =>
        Assert.Equal(
            filters,
            With(FormatExtension("ext-authz", $"'InsertOptions':{{{place}}},'Config':{{{Grpc}}}")).FormatFilters(Public)
        );

    [Fact]
    public void Outbound_ext_authz_applies_to_HTTP_and_TCP_upstreams_but_not_to_the_public_listener()
    {
        var proxy = With(FormatExtension("ext-authz", $"'ListenerType':'outbound','Config':{{{Grpc}}}"));

        Assert.Equal(
            ["ext_authz router", "ext_authz tcp_proxy", Plain],
            [proxy.FormatFilters("a:"), proxy.FormatFilters("b:"), proxy.FormatFilters(Public)]
        );
    }

    [Fact]
    public void Required_ext_authz_with_HttpService_denies_the_connections_of_a_TCP_service()
    {
        var proxy = new RenderedSidecar(
            "'EnvoyExtensions':[{'Name':'builtin/ext-authz','Required':true,'Arguments':{'Config':{'HttpService':{'Target':{'Service':{'Name':'a'}}}}}}]"
        );

        Assert.Contains("only a GrpcService", Assert.Single(proxy.State.Notes), StringComparison.Ordinal);
        var denial = proxy.ParseListener(Public).FilterChains[0].Filters[^2].TypedConfig;
        Assert.Equal(new(), denial.Unpack<Envoy.Extensions.Filters.Network.Rbac.V3.RBAC>().Rules);
        Assert.Equal("rbac rbac tcp_proxy", proxy.FormatFilters(Public));
    }

    [Fact]
    public void Required_outbound_extension_that_does_not_fit_denies_only_outbound_traffic()
    {
        var proxy = With(
            "{'Name':'builtin/ext-authz','Required':true,'Arguments':{'ListenerType':'outbound','Config':{'GrpcService':{'Target':{'Service':{'Name':'none'}}}}}}"
        );

        Assert.Equal(
            ["rbac router", "rbac tcp_proxy", Plain],
            [proxy.FormatFilters("a:"), proxy.FormatFilters("b:"), proxy.FormatFilters(Public)]
        );
    }

    [Fact]
    public void Lambda_extension_fails_like_any_extension_that_cannot_be_applied()
    {
        const string Lambda = "'Name':'builtin/aws/lambda','Arguments':{'ARN':'arn:aws:lambda:x'}";

        var optional = With($"{{{Lambda}}}");
        var required = With($"{{{Lambda},'Required':true}}");

        Assert.Equal(Plain, optional.FormatFilters(Public));
        Assert.Contains("AWS Lambda", Assert.Single(optional.State.Notes), StringComparison.Ordinal);
        Assert.Contains("AWS Lambda", Assert.Single(required.State.Notes), StringComparison.Ordinal);
        Assert.EndsWith("rbac router", required.FormatFilters(Public), StringComparison.Ordinal);
    }

    /// <summary>Bug: the extension called the first cluster by name, even a subset without traffic.</summary>
    [Theory]
    [InlineData("{'Match':{'HTTP':{'PathPrefix':'/x'}},'Destination':{'ServiceSubset':'blue'}}", "green.a.")]
    [InlineData("{'Destination':{'ServiceSubset':'red'}}", "red.a.")]
    public void Ext_authz_follows_the_default_route_of_its_target(string route, string cluster)
    {
        var extension = FormatExtension("ext-authz", "'Config':{'HttpService':{'Target':{'Service':{'Name':'a'}}}}");
        var proxy = new RenderedSidecar(
            $"{Http},'EnvoyExtensions':[{extension}]",
            AllHttp,
            Entry<ServiceResolver>(
                ConfigEntryKinds.ServiceResolver,
                "{'Name':'a','Subsets':{'blue':{},'green':{},'red':{}}}"
            ),
            Entry<ServiceSplitter>(
                ConfigEntryKinds.ServiceSplitter,
                "{'Name':'a','Splits':[{'Weight':10,'ServiceSubset':'blue'},{'Weight':90,'ServiceSubset':'green'}]}"
            ),
            Entry<ServiceRouter>(ConfigEntryKinds.ServiceRouter, $"{{'Name':'a','Routes':[{route}]}}")
        );

        var filter = proxy.UnpackManager(Public).HttpFilters[^2].TypedConfig.Unpack<ExtAuthz>();
        Assert.Equal(proxy.ParseCluster(cluster).Name, filter.HttpService.ServerUri.Cluster);
    }

    /// <summary>Bug: Envoy called only the IPv6 address, and an optional extension then allowed all requests.</summary>
    [Fact]
    public void Cluster_for_a_host_name_prefers_IPv4()
    {
        var proxy = With(FormatExtension("ext-authz", "'Config':{'HttpService':{'Target':{'URI':'localhost:1'}}}"));

        Assert.Equal(Cluster.Types.DnsLookupFamily.V4Preferred, proxy.ParseCluster("local_ext_authz").DnsLookupFamily);
    }

    [Fact]
    public void Two_local_services_get_a_cluster_each()
    {
        var proxy = With(
            FormatExtension("ext-authz", $"'Config':{{{Grpc}}}"),
            FormatExtension("ext-authz", "'Config':{'HttpService':{'Target':{'URI':'http://[::1]:7'}}}")
        );

        var second = proxy.UnpackManager(Public).HttpFilters[^2].TypedConfig.Unpack<ExtAuthz>();
        var called = proxy.ParseCluster(second.HttpService.ServerUri.Cluster).LoadAssignment.Endpoints[0].LbEndpoints[
            0
        ];
        Assert.Equal("::1", called.Endpoint.Address.SocketAddress.Address);
        Assert.Contains("local_ext_authz", proxy.Resources[ResourceType.Cluster].Keys);
    }

    [Theory]
    [InlineData("%DOWNSTREAM_PEER_URI_SAN% 5%% %REQ(:PATH):10%", true)]
    [InlineData("%ENVIRONMENT(CONSUL_HTTP_TOKEN)%", false)]
    [InlineData("%%%FILE_CONTENT(/etc/key)%", false)]
    [InlineData("%REQ(%ENVIRONMENT(A)%", false)]
    public void Values_cannot_read_the_environment_or_files_of_the_proxy(string format, bool isAllowed)
    {
        var header = $"[{{'Key':'k','Value':'{format}'}}]";
        string[] extensions =
        [
            FormatExtension(
                "ext-authz",
                "'Config':{'GrpcService':{'Target':{'URI':'localhost:1'},'InitialMetadata':" + header + "}}"
            ),
            FormatExtension(
                "ext-authz",
                "'Config':{'HttpService':{'Target':{'URI':'localhost:1'},'AuthorizationRequest':{'HeadersToAdd':"
                    + header
                    + "}}}"
            ),
            FormatExtension("otel-access-logging", $"'Config':{{{Grpc},'Body':'{format}'}}"),
            FormatExtension("otel-access-logging", "'Config':{" + Grpc + ",'Attributes':{'k':'" + format + "'}}"),
        ];

        Assert.All(extensions, it => Assert.Equal(isAllowed, With(it).State.Notes.Count == 0));
    }

    [Fact]
    public void An_extension_of_an_upstream_does_not_change_its_caller()
    {
        var entry = ConfigEntry.Create(
            ConfigEntryKinds.ServiceDefaults,
            Json<ServiceDefaults>(
                $"{{'Name':'a','EnvoyExtensions':[{FormatExtension("lua", "'Listener':'outbound','Script':'x'")}]}}"
            )
        );

        Assert.Equal("router", new RenderedSidecar(Http, entry).FormatFilters("a:"));
    }

    [Fact]
    public void Extensions_that_copy_too_much_are_omitted_and_the_proxy_is_still_served()
    {
        var large = FormatExtension("lua", $"'Listener':'inbound','Script':'{new string('x', 100_000)}'");

        var proxy = With([.. Enumerable.Repeat(large, 30)]);

        Assert.InRange(proxy.UnpackManager(Public).HttpFilters.Count, 20, 30);
        Assert.All(proxy.State.Notes, it => Assert.Contains("larger than", it, StringComparison.Ordinal));
        Assert.NotEmpty(proxy.State.Notes);
    }

    [Theory]
    [InlineData("'EnvoyVersion':'>= 1.25, < 1.27'", true)]
    [InlineData("'EnvoyVersion':'< 1.26.4'", false)]
    [InlineData("'EnvoyVersion':'> v1.26.4-rc1'", true)]
    [InlineData("'EnvoyVersion':'1.26.4'", true)]
    [InlineData("'EnvoyVersion':'!= 1.26.4'", false)]
    [InlineData("'EnvoyVersion':'~> 1.25'", true)]
    [InlineData("'EnvoyVersion':'~> 1.25.0'", false)]
    [InlineData("'EnvoyVersion':'new'", false)]
    [InlineData("'ConsulVersion':'>= 1.16'", true)]
    [InlineData("'ConsulVersion':'< 1.16'", false)]
    public void An_extension_is_applied_if_its_constraints_hold(string constraint, bool holds)
    {
        var proxy = new RenderedSidecar($"{Http},'EnvoyExtensions':[{{{Lua},{constraint}}}]")
        {
            EnvoyVersion = new(1, 26, 4),
        };

        Assert.Equal(holds ? "rbac header_to_metadata lua router" : Plain, proxy.FormatFilters(Public));
    }

    [Theory]
    [InlineData("api-gateway", "api-gateway", true)]
    [InlineData("api-gateway", "", false)]
    [InlineData("ingress-gateway", "", false)]
    [InlineData("connect-proxy", "api-gateway", false)]
    public void A_script_changes_only_the_kind_of_proxy_that_it_names(string kind, string named, bool changes)
    {
        var script = FormatExtension("lua", $"'ProxyType':'{named}','Listener':'outbound','Script':'x'");
        var proxy = new ProxyRegistration(
            Json<NodeService>($"{{'Kind':'{kind}','Proxy':{{'EnvoyExtensions':[{script}]}}}}")
        );
        var plain = With().Resources;

        var state = new GivenNodes([]).ResolveState(
            new Rendering<ResourceSet>(context => ExtensionPass.Apply(context, proxy, envoy: null, plain))
        );

        Assert.Equal(changes, !plain.IsSameAs(Assert.IsType<ResourceSet>(state.Value)));
    }

    /// <summary>Bug: the denial selected listeners by their direction, which a gateway's listeners do not have.</summary>
    [Fact]
    public void A_faulty_required_script_of_an_API_gateway_denies_on_all_listeners()
    {
        const string Script =
            "{'Name':'builtin/lua','Required':true,'Arguments':{'ProxyType':'api-gateway','Listener':'inbound'}}";
        var proxy = new ProxyRegistration(
            Json<NodeService>($"{{'Kind':'api-gateway','Proxy':{{'EnvoyExtensions':[{Script}]}}}}")
        );
        var plain = With().Resources;

        var state = new GivenNodes([]).ResolveState(
            new Rendering<ResourceSet>(context => ExtensionPass.Apply(context, proxy, envoy: null, plain))
        );

        Assert.All(
            Assert.IsType<ResourceSet>(state.Value)[ResourceType.Listener],
            it => Assert.NotEqual(plain[ResourceType.Listener][it.Key].Version, it.Value.Version)
        );
    }

    [Fact]
    public void A_plugin_for_TCP_is_a_network_filter()
    {
        var proxy = With(
            FormatExtension(
                "wasm",
                "'Protocol':'tcp','ListenerType':'outbound','PluginConfig':{'VmConfig':{'Code':{'Local':{'Filename':'/p'}}}}"
            )
        );

        Assert.Equal(("router", "wasm tcp_proxy"), (proxy.FormatFilters("a:"), proxy.FormatFilters("b:")));
    }

    [Fact]
    public void Requests_and_connections_are_logged_to_a_collector()
    {
        var proxy = With(
            FormatExtension(
                "otel-access-logging",
                "'ListenerType':'outbound','Config':{'GrpcService':{'Target':{'Service':{'Name':'b'}}},'Attributes':{'code':'%RESPONSE_CODE%'}}"
            )
        );

        var log = Assert.Single(proxy.UnpackManager("a:").AccessLog);
        var config = log.TypedConfig.Unpack<OpenTelemetryAccessLogConfig>();
        Assert.Equal(proxy.ParseCluster("b.").Name, config.CommonConfig.GrpcService.EnvoyGrpc.ClusterName);
        Assert.Equal("%RESPONSE_CODE%", Assert.Single(config.Attributes.Values).Value.StringValue);
        Assert.Equal(
            log,
            Assert.Single(proxy.ParseListener("b:").FilterChains[0].Filters[0].TypedConfig.Unpack<TcpProxy>().AccessLog)
        );
        Assert.Empty(proxy.UnpackManager(Public).AccessLog);
    }

    [Fact]
    public void Faults_are_injected_into_shares_of_the_requests()
    {
        var proxy = With(
            FormatExtension(
                "fault-injection",
                "'Config':{'Delay':{'Duration':'2s','Percentage':0.1},'Abort':{'GrpcStatus':14,'Percentage':100},'Bandwidth':{'Limit':8,'Percentage':5}}"
            )
        );

        var expected = """
            {'delay':{'fixedDelay':'2s','percentage':{'numerator':1000,'denominator':'MILLION'}},
             'abort':{'grpcStatus':14,'percentage':{'numerator':1000000,'denominator':'MILLION'}},
             'responseRateLimit':{'fixedLimit':{'limitKbps':8},'percentage':{'numerator':50000,'denominator':'MILLION'}}}
            """;
        Assert.Equal(
            HTTPFault.Parser.ParseJson(expected.Replace('\'', '"')),
            proxy.UnpackManager(Public).HttpFilters[^2].TypedConfig.Unpack<HTTPFault>()
        );
    }

    [Theory]
    [InlineData("", "at least one of")]
    [InlineData("'Delay':{'Duration':500,'Percentage':1}", "at least 1ms")]
    [InlineData("'Abort':{'HttpStatus':503,'GrpcStatus':14,'Percentage':1}", "either an HttpStatus")]
    [InlineData("'Abort':{'HttpStatus':503}", "Abort.Percentage")]
    public void Incomplete_or_contradictory_fault_settings_are_rejected(string config, string cause) =>
        Assert.Contains(
            cause,
            Assert.Single(With(FormatExtension("fault-injection", $"'Config':{{{config}}}")).State.Notes),
            StringComparison.Ordinal
        );

    internal static string FormatExtension(string name, string arguments) =>
        $"{{'Name':'builtin/{name}','Arguments':{{{arguments}}}}}";

    private static RenderedSidecar With(params string[] extensions) =>
        new($"{Http},'EnvoyExtensions':[{string.Join(',', extensions)}]");
}
