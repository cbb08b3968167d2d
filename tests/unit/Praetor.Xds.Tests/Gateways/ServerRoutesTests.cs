using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Praetor.Model.Catalog;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Gateways;

/// <summary>The WAN pool knows dc2, and the federation states know dc3.</summary>
public sealed class ServerRoutesTests
{
    [Fact]
    public void Datacenter_known_only_from_its_federation_state_gets_routes_without_a_remote_query()
    {
        var gateway = Render("1", denies: static key => key is MeshGatewaysQuery { Datacenter: "dc3" });

        Assert.Equal(
            [
                "*.dc2.internal.td.consul dc2.internal.td.consul",
                "*.dc3.internal.td.consul dc3.internal.td.consul",
                "*.server.dc3.consul server.dc3.consul",
                "s1.server.dc1.consul s1.server.dc1.consul",
            ],
            ListRoutes(gateway)
        );
        Assert.Equal(["s1.server.dc1.consul", "server.dc1.consul", "server.dc3.consul"], ListServerClusters(gateway));
        Assert.Equal("", gateway.Notes);
    }

    [Fact]
    public void Gateway_without_the_federation_metadata_has_no_route_to_a_server()
    {
        var gateway = Render("0", denies: static _ => false);

        Assert.Equal(["*.dc2.internal.td.consul dc2.internal.td.consul"], ListRoutes(gateway));
        Assert.Empty(ListServerClusters(gateway));
    }

    [Fact]
    public void Gateway_that_finds_no_server_says_what_its_token_needs() =>
        Assert.Contains(
            "the token needs service:read",
            Render("1", denies: static key => key is ServerNodesQuery).Notes,
            StringComparison.Ordinal
        );

    private static IEnumerable<string> ListRoutes(RenderedGateway gateway) =>
        from chain in Assert.Single(gateway.Listeners).FilterChains
        where chain.FilterChainMatch is not null
        select $"{chain.FilterChainMatch.ServerNames[0]} {chain.Filters[^1].TypedConfig.Unpack<TcpProxy>().Cluster}";

    private static IEnumerable<string> ListServerClusters(RenderedGateway gateway) =>
        gateway
            .Clusters.Select(static it => it.Name)
            .Where(static it => it.Contains("server.", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);

    private static RenderedGateway Render(string mark, Func<NodeKey, bool> denies)
    {
        var service = new NodeService
        {
            Kind = ServiceKinds.MeshGateway,
            ID = "gw",
            Service = "gw",
            Port = 8443,
            Meta = new SortedList<string, string> { ["consul-wan-federation"] = mark },
        };
        var keys = new GivenNodes([]) { Hosts = ["10.0.0.2"], Denies = denies };
        return new(keys.ResolveState(new ProxyResources(new ProxyRegistration(service))));
    }
}
