using Envoy.Config.Route.V3;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Delta;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>Changes the configuration of a running sidecar while one of its upstreams is faulty.</summary>
public sealed class FaultyUpstreamTests
{
    private const string Upstream = "{'DestinationName':'a','LocalBindPort':1,'Config':{'protocol':'http'}}";

    private static readonly ConfigEntry Http = ConfigEntry.Create(
        ConfigEntryKinds.ProxyDefaults,
        RenderedSidecar.Json<ProxyDefaults>("{'Name':'global','Config':{'protocol':'http'}}").Normalize()
    );

    private RememberingAgent _agent = new();

    /// <summary>Bug: the proxy got no further update, including new intentions.</summary>
    [Fact]
    public void Destination_with_an_invalid_host_is_the_only_one_that_is_left_out()
    {
        var nodes = new GivenNodes([CreateDestination("a", "fe80::1%a\\nb"), CreateDestination("b", "b.example.com")]);

        var resources = Render(nodes, "'Mode':'transparent'");

        Assert.Contains("public_listener:0.0.0.0:21000", resources[ResourceType.Listener].Keys);
        var routes = RouteConfiguration.Parser.ParseFrom(
            resources[ResourceType.Route]["destination.80.~http"].Message.Resource.Value
        );
        Assert.Equal("b.example.com", Assert.Single(routes.VirtualHosts).Domains[0]);
    }

    /// <summary>Bug: the traffic for the second address reached the first address.</summary>
    [Fact]
    public void Address_with_the_cluster_name_of_an_earlier_address_is_left_out()
    {
        var nodes = new GivenNodes([CreateDestination("a", "api-eu.example.com", "api.eu.example.com")]);

        var resources = Render(nodes, "'Mode':'transparent'");

        var routes = RouteConfiguration.Parser.ParseFrom(
            resources[ResourceType.Route]["destination.80.~http"].Message.Resource.Value
        );
        Assert.Equal("api-eu.example.com", Assert.Single(routes.VirtualHosts).Domains[0]);
    }

    /// <summary>Bug: the old public port stayed open with its old intentions.</summary>
    [Fact]
    public void Sidecar_closes_outdated_listeners_but_keeps_the_listener_of_its_missing_upstream()
    {
        var session = new DeltaSession();
        session.Receive(
            new DeltaRequest
            {
                TypeUrl = ResourceType.Listener.Url(),
                InitialVersions =
                {
                    ["public_listener:0.0.0.0:20000"] = "1",
                    ["a:127.0.0.1:1"] = "1",
                    ["a:127.0.0.1:2"] = "1",
                    ["outbound_listener:127.0.0.1:15001"] = "1",
                },
            }
        );
        var nodes = new GivenNodes([]) { Denies = static it => it is ChainQuery };

        session.Offer(Render(nodes, $"'Upstreams':[{Upstream}]"), isPartial: true);

        Assert.Equal(
            ["a:127.0.0.1:2", "outbound_listener:127.0.0.1:15001", "public_listener:0.0.0.0:20000"],
            session.Next()?.Removed.Order(StringComparer.Ordinal)
        );
    }

    /// <summary>Bug: the last valid chain was kept in memory, so the upstream froze after a restart of the agent.</summary>
    [Theory]
    [InlineData("{'Weight':100,'Service':'b','RequestHeaders':{'Set':{'Host':'b'}}}", 2)]
    [InlineData("{'Weight':90},{'Weight':10,'Service':'b'}", 1)]
    public void Faulty_upstream_is_rendered_in_the_same_way_after_a_restart(string splits, int choiceCount)
    {
        Render(new([Http]), $"'Upstreams':[{Upstream}]");
        var splitter = RenderedSidecar.Json<ServiceSplitter>($"{{'Name':'a','Splits':[{splits}]}}");
        var resolver = RenderedSidecar.Json<ServiceResolver>(
            $"{{'Name':'b','LoadBalancer':{{'Policy':'least_request','LeastRequestConfig':{{'ChoiceCount':{choiceCount}}}}}}}"
        );

        var nodes = new GivenNodes([
            Http,
            ConfigEntry.Create(ConfigEntryKinds.ServiceSplitter, splitter),
            ConfigEntry.Create(ConfigEntryKinds.ServiceResolver, resolver),
        ]);

        var running = Render(nodes, $"'Upstreams':[{Upstream}]");
        _agent = new();
        var restarted = Render(nodes, $"'Upstreams':[{Upstream}]");

        Assert.True(running.IsSameAs(restarted));
        Assert.Contains("b.default.dc1.internal.td.consul", restarted[ResourceType.Assignment].Keys);
    }

    private static ConfigEntry CreateDestination(string service, params string[] addresses) =>
        ConfigEntry.Create(
            ConfigEntryKinds.ServiceDefaults,
            RenderedSidecar.Json<ServiceDefaults>(
                $"{{'Name':'{service}','Protocol':'http','Destination':{{'Addresses':['{string.Join("','", addresses)}'],'Port':80}}}}"
            )
        );

    private ResourceSet Render(GivenNodes nodes, string fields)
    {
        var service = RenderedSidecar.Json<NodeService>(
            $"{{'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,'Proxy':{{'DestinationServiceName':'web','LocalServicePort':80,{fields}}}}}"
        );
        return _agent.RenderProxy(new ProxyRegistration(service), nodes);
    }
}
