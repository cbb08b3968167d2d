using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;

namespace Praetor.Xds.Tests.Gateways;

public sealed class TerminatingProxyTests
{
    private const string Kind = ServiceKinds.TerminatingGateway;
    private const string Ending = ".default.dc1.internal.td.consul";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_the_service_whose_leaf_certificate_or_intentions_are_denied_is_omitted(bool isLeaf)
    {
        NodeKey denied = isLeaf ? new ServiceLeafQuery("a") : new IntentionsQuery("a");

        var gateway = new RenderedGateway(Kind, new([]) { Links = Links("a", "b"), Denies = denied.Equals });

        Assert.Equal([$"b{Ending}"], ListNames(gateway));
        Assert.Equal([$"b{Ending}"], gateway.Clusters.Select(it => it.Name));
        Assert.Contains(denied.Subject, gateway.Notes, StringComparison.Ordinal);
    }

    [Fact]
    public void Service_gets_the_default_load_balancer_if_Envoy_would_reject_its_own()
    {
        var resolver = Entry<ServiceResolver>(
            ConfigEntryKinds.ServiceResolver,
            "{'Name':'a','LoadBalancer':{'Policy':'least_request','LeastRequestConfig':{'ChoiceCount':1}}}"
        );
        var gateway = new RenderedGateway(Kind, new([resolver]) { Links = Links("a", "b") });

        Assert.Equal([$"a{Ending}", $"b{Ending}"], ListNames(gateway));
        Assert.Null(gateway.Clusters[0].LeastRequestLbConfig);
        Assert.Contains("choice_count", gateway.Notes, StringComparison.Ordinal);
    }

    [Fact]
    public void Subset_and_service_with_the_same_SNI_get_only_one_filter_chain()
    {
        var resolver = Entry<ServiceResolver>(ConfigEntryKinds.ServiceResolver, "{'Name':'a','Subsets':{'v':{}}}");

        var gateway = new RenderedGateway(Kind, new([resolver]) { Links = Links("a", "v.a", "x*") });

        Assert.Equal([$"a{Ending}", $"v.a{Ending}"], ListNames(gateway));
    }

    [Theory]
    [InlineData(96, 96u)]
    [InlineData(0, null)]
    [InlineData(9000, null)]
    public void Header_limit_of_a_service_applies_only_to_that_service(int limit, uint? expected)
    {
        var defaults = Entry<ServiceDefaults>(
            ConfigEntryKinds.ServiceDefaults,
            $"{{'Name':'a','MaxRequestHeadersKB':{limit}}}"
        );

        var gateway = new RenderedGateway(Kind, new([AllHttp, defaults]) { Links = Links("a", "b") });

        var chains = Assert.Single(gateway.Listeners).FilterChains;
        Assert.Equal(expected, UnpackManager(chains[0]).MaxRequestHeadersKb);
        Assert.Null(UnpackManager(chains[1]).MaxRequestHeadersKb);
    }

    [Fact]
    public void Paths_are_normalized_and_no_handshake_bypasses_the_intentions()
    {
        var chains = Assert
            .Single(new RenderedGateway(Kind, new([AllHttp]) { Links = Links("a") }).Listeners)
            .FilterChains;

        Assert.True(UnpackManager(chains[0]).NormalizePath);
        Assert.Equal("raw_buffer", chains[1].FilterChainMatch.TransportProtocol);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    [InlineData(null, true)]
    public void Host_header_is_rewritten_unless_the_link_forbids_it(bool? field, bool rewrites)
    {
        var link = Links("a")[0] with { AutoHostRewrite = field };

        var routes = Assert.Single(new RenderedGateway(Kind, new([AllHttp]) { Links = [link] }).Routes);

        Assert.Equal(rewrites, routes.VirtualHosts[0].Routes[0].Route_.AutoHostRewrite);
    }

    [Fact]
    public void Config_entries_can_disable_the_timeout_and_the_validation_of_clusters()
    {
        var resolver = Entry<ServiceResolver>(ConfigEntryKinds.ServiceResolver, "{'Name':'a','RequestTimeout':'-1s'}");
        var mesh = Entry<MeshConfig>(ConfigEntryKinds.Mesh, "{'ValidateClusters':false}");

        var routes = Assert.Single(
            new RenderedGateway(Kind, new([AllHttp, resolver, mesh]) { Links = Links("a") }).Routes
        );

        Assert.False(routes.ValidateClusters);
        Assert.Equal(TimeSpan.Zero, routes.VirtualHosts[0].Routes[0].Route_.Timeout.ToTimeSpan());
    }

    private static GatewayService[] Links(params string[] services) =>
        [
            .. services.Select(it => new GatewayService
            {
                GatewayKind = Kind,
                Service = new() { Name = it },
            }),
        ];

    private static IEnumerable<string> ListNames(RenderedGateway gateway) =>
        Assert.Single(gateway.Listeners).FilterChains.SelectMany(it => it.FilterChainMatch.ServerNames);
}
