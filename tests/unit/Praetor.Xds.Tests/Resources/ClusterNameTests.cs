using Envoy.Config.Cluster.V3;
using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Tests.Gateways;
using Xunit;

namespace Praetor.Xds.Tests.Resources;

/// <summary>Bug: the subset <c>api</c> of <c>shop</c> received the traffic of the service <c>api.shop</c>.</summary>
public sealed class ClusterNameTests
{
    private const string Contested = "api.shop.default.dc1.internal.td.consul";

    private static readonly ConfigEntry Resolver = RenderedGateway.Entry<ServiceResolver>(
        ConfigEntryKinds.ServiceResolver,
        "{'Name':'shop','DefaultSubset':'api','Subsets':{'api':{}},'Failover':{'*':{'Datacenters':['dc2']}},'ConnectTimeout':'7s'}"
    );

    [Theory]
    [InlineData("shop", "api.shop")]
    [InlineData("api.shop", "shop")]
    public void Each_upstream_of_a_sidecar_reaches_its_own_service(string first, string second)
    {
        var service = RenderedSidecar.Json<NodeService>(
            $$"""
            {'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,'Proxy':{'DestinationServiceName':'web','LocalServicePort':80,
             'Upstreams':[{'DestinationName':'{{first}}','LocalBindPort':1},{'DestinationName':'{{second}}','LocalBindPort':2}]} }
            """
        );
        var proxy = new RenderedGateway(
            new GivenNodes([Resolver]).ResolveState(new ProxyResources(new ProxyRegistration(service)))
        );

        var other = first == "shop" ? second : first;
        Assert.Equal($"{other}.default.dc1.internal.td.consul", ClusterBehind(proxy, other).Name);
        Assert.EndsWith("api.shop", ExpectedIdentity(ClusterBehind(proxy, other)), StringComparison.Ordinal);
        var primary = proxy.Clusters.Single(it => it.Name == $"failover-target~0~{ClusterBehind(proxy, "shop").Name}");
        Assert.EndsWith("/svc/shop", ExpectedIdentity(primary), StringComparison.Ordinal);
        Assert.Contains("the clusters of \"shop\" were renamed", proxy.Notes, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shop", "api.shop")]
    [InlineData("api.shop", "shop")]
    public void Mesh_gateway_passes_the_SNI_to_the_service_and_not_to_the_subset(string first, string second)
    {
        var gateway = new RenderedGateway(
            ServiceKinds.MeshGateway,
            new GivenNodes([Resolver])
            {
                Hosts = ["10.0.0.1"],
                Peers = it => it is ServiceNamesQuery ? (string[])[first, second] : null,
            }
        );

        // Only the clusters of shop have its resolver's timeout of 7 s.
        Assert.Equal(5, gateway.Clusters.Single(it => it.Name == Contested).ConnectTimeout.Seconds);
        Assert.Contains("\"shop\" is not served as", gateway.Notes, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shop", "api.shop")]
    [InlineData("api.shop", "shop")]
    public void Each_route_of_one_chain_reaches_its_own_service(string first, string second)
    {
        ConfigEntry[] entries =
        [
            RenderedGateway.AllHttp,
            RenderedGateway.Entry<ServiceResolver>(
                ConfigEntryKinds.ServiceResolver,
                "{'Name':'shop','DefaultSubset':'api','Subsets':{'api':{}}}"
            ),
            RenderedGateway.Entry<ServiceRouter>(
                ConfigEntryKinds.ServiceRouter,
                $$"""{'Name':'a','Routes':[{'Destination':{'Service':'{{first}}'} },{'Destination':{'Service':'{{second}}'} }]}"""
            ),
        ];
        var proxy = new RenderedGateway(new RenderedSidecar("'Mode':''", entries).State);

        Assert.Equal(
            [first, second],
            proxy
                .Routes.Single()
                .VirtualHosts[0]
                .Routes.Take(2)
                .Select(route =>
                    ExpectedIdentity(proxy.Clusters.Single(it => it.Name == route.Route_.Cluster)).Split('/')[^1]
                )
        );
    }

    [Theory]
    [InlineData("passthrough~db")]
    [InlineData("failover-target~0~db")]
    [InlineData("destination.example-com.db")]
    public void Service_cannot_take_the_name_of_a_generated_cluster(string service)
    {
        var redirect = RenderedGateway.Entry<ServiceResolver>(
            ConfigEntryKinds.ServiceResolver,
            $"{{'Name':'b','Redirect':{{'Service':'{service}'}} }}"
        );

        Assert.Equal(
            $"{service}.default.dc1.internal.td.consul~{service.Length}",
            new RenderedSidecar("'Mode':''", redirect).ParseCluster(service).Name
        );
    }

    private static Cluster ClusterBehind(RenderedGateway proxy, string upstream)
    {
        var listener = proxy.Listeners.Single(it => it.Name.StartsWith($"{upstream}:", StringComparison.Ordinal));
        var name = listener.FilterChains[0].Filters[^1].TypedConfig.Unpack<TcpProxy>().Cluster;
        return proxy.Clusters.Single(it => it.Name == name);
    }

    private static string ExpectedIdentity(Cluster cluster) =>
        cluster
            .TransportSocket.TypedConfig.Unpack<UpstreamTlsContext>()
            .CommonTlsContext.CombinedValidationContext.DefaultValidationContext.MatchSubjectAltNames.Single()
            .Exact;
}
