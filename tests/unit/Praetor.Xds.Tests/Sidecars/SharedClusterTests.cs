using Envoy.Config.Cluster.V3;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>A sidecar has the upstreams <c>front</c> and <c>api</c>, and <c>front</c> leads to <c>api</c>.</summary>
public sealed class SharedClusterTests
{
    private const string Front = "{'DestinationName':'front','LocalBindPort':1}";
    private const string Api = "{'DestinationName':'api','LocalBindPort':2,'Config':{'limits':{'max_connections':7}}}";

    /// <summary>Bug: the earlier upstream decided, so <c>api</c> lost its limits.</summary>
    [Theory]
    [InlineData(Front, Api)]
    [InlineData(Api, Front)]
    public void Upstream_keeps_its_limits_although_another_upstream_leads_to_it(string first, string second)
    {
        var redirect = RenderedSidecar.Json<ServiceResolver>("{'Name':'front','Redirect':{'Service':'api'}}");
        var service = RenderedSidecar.Json<NodeService>(
            $$"""
            {'Kind':'connect-proxy','ID':'p','Service':'p','Port':21000,
             'Proxy':{'DestinationServiceName':'web','LocalServicePort':80,'Upstreams':[{{first}},{{second}}]} }
            """
        );

        var resources = new RememberingAgent().RenderProxy(
            new ProxyRegistration(service),
            new GivenNodes([ConfigEntry.Create(ConfigEntryKinds.ServiceResolver, redirect)])
        );

        var shared = resources[ResourceType.Cluster]["api.default.dc1.internal.td.consul"];
        var cluster = Cluster.Parser.ParseFrom(shared.Message.Resource.Value);
        Assert.Equal(7u, cluster.CircuitBreakers?.Thresholds[0].MaxConnections);
    }
}
