using Envoy.Config.Cluster.V3;
using Envoy.Config.Endpoint.V3;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Queries;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;

namespace Praetor.Xds.Tests.Gateways;

/// <summary>The clusters of gateways, and the clusters that lead to gateways.</summary>
public sealed class GatewayClustersTests
{
    /// <summary>Bug: Envoy's default of 1,024 connections always applied.</summary>
    [Theory]
    [InlineData("10.0.0.1")]
    [InlineData("gateway.example.com")]
    public void Each_cluster_of_a_mesh_gateway_has_the_limits_of_its_service_defaults(string host)
    {
        var defaults = Entry<ServiceDefaults>(
            ConfigEntryKinds.ServiceDefaults,
            "{'Name':'gw','UpstreamConfig':{'Defaults':{'Limits':{'MaxConnections':5000}}}}"
        );

        var gateway = new RenderedGateway(ServiceKinds.MeshGateway, new GivenNodes([defaults]) { Hosts = [host] });

        Assert.Equal(
            [5000u, 5000u, 5000u],
            gateway.Clusters.Select(it => it.CircuitBreakers?.Thresholds[0].MaxConnections)
        );
    }

    /// <summary>Bug: with strict DNS, one instance got all traffic.</summary>
    [Theory]
    [InlineData("STRICT_DNS", "one two! three", "StrictDns one three")]
    [InlineData("STRICT_DNS", "one! two!", "StrictDns one!")]
    [InlineData("LOGICAL_DNS", "one! two three", "LogicalDns two")]
    public void Strict_DNS_uses_all_healthy_host_names(string type, string instances, string expected)
    {
        var nodes = new GivenNodes([]) { Peers = it => it is MeshGatewaysQuery ? Parse(instances) : null };

        var gateway = new RenderedGateway(
            ServiceKinds.MeshGateway,
            nodes,
            config: new Dictionary<string, object?> { ["envoy_dns_discovery_type"] = type }
        );

        var cluster = Assert.Single(gateway.Clusters);
        Assert.Equal(expected, $"{cluster.Type} {Format(cluster.LoadAssignment)}");
    }

    /// <summary>Bug: the cluster had no endpoints if the gateway's address was a host name.</summary>
    [Theory]
    [InlineData("one! two", "10.0.0.9", "LogicalDns two")]
    [InlineData("one", "10.0.0.9!", "LogicalDns one!")]
    [InlineData("10.0.0.1! one", "10.0.0.9", "LogicalDns one")]
    [InlineData("one 10.0.0.1", "10.0.0.9", "Eds 10.0.0.1")]
    public void Sidecar_uses_the_host_name_of_a_mesh_gateway_unless_an_IP_address_is_usable(
        string gateways,
        string instances,
        string expected
    )
    {
        var redirect = Entry<ServiceResolver>(
            ConfigEntryKinds.ServiceResolver,
            "{'Name':'b','Redirect':{'Datacenter':'dc2'}}"
        );
        var sidecar = new RenderedSidecar("'MeshGateway':{'Mode':'remote'}", redirect)
        {
            ListInstances = it => [.. Parse(it is MeshGatewaysQuery ? gateways : instances).All],
        };

        var name = sidecar
            .Resources[Xds.Resources.ResourceType.Cluster]
            .Keys.Single(it => it.Contains(".dc2.", StringComparison.Ordinal));
        var cluster = sidecar.ParseCluster(name);
        var assignment =
            cluster.Type == Cluster.Types.DiscoveryType.Eds ? sidecar.ParseAssignment(name) : cluster.LoadAssignment;
        Assert.Equal(expected, $"{cluster.Type} {Format(assignment)}");
    }

    /// <summary>Bug: the sidecar saw only the health of the gateway, and so never failed over.</summary>
    [Theory]
    [InlineData("one! two", false, "10.0.0.1")]
    [InlineData("one!", false, "10.0.0.1!")]
    [InlineData("", false, "10.0.0.1!")]
    [InlineData("", true, "10.0.0.1")]
    public void Terminating_gateway_is_unhealthy_for_a_target_that_has_a_failover_and_no_healthy_instance(
        string instances,
        bool areSomeHidden,
        string expected
    )
    {
        var failover = Entry<ServiceResolver>(
            ConfigEntryKinds.ServiceResolver,
            "{'Name':'b','Failover':{'*':{'Service':'c'}}}"
        );
        var sidecar = new RenderedSidecar(RenderedSidecar.Http, failover)
        {
            Peers = it =>
                it is MeshInstancesQuery { IsBehindGateway: true }
                    ? Parse(instances) with
                    {
                        IsIncomplete = areSomeHidden,
                    }
                    : null,
            ListInstances = _ =>
                [
                    new()
                    {
                        Host = "10.0.0.1",
                        Port = 80,
                        IsTerminatingGateway = true,
                    },
                ],
        };

        Assert.Equal(expected, Format(sidecar.ParseAssignment("failover-target~0~")));

        // Without a further target, the gateway's panic mode still tries the unhealthy instances.
        Assert.Equal("10.0.0.1", Format(sidecar.ParseAssignment("failover-target~1~")));
    }

    /// <param name="hosts">An exclamation mark follows each critical host.</param>
    private static Instances Parse(string hosts) =>
        new(
            "a",
            "dc1",
            [
                .. hosts
                    .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                    .Select(it => new Instance
                    {
                        Host = it.TrimEnd('!'),
                        Port = 80,
                        Health = it.EndsWith('!') ? HealthStatus.Critical : HealthStatus.Passing,
                    }),
            ]
        );

    private static string Format(ClusterLoadAssignment assignment) =>
        string.Join(
            ' ',
            assignment
                .Endpoints[0]
                .LbEndpoints.Select(it =>
                    it.Endpoint.Address.SocketAddress.Address
                    + (it.HealthStatus == Envoy.Config.Core.V3.HealthStatus.Unhealthy ? "!" : "")
                )
        );
}
