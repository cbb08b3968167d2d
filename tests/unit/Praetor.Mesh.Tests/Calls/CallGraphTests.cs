using Praetor.Mesh.Calls;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Mesh.Tests.Calls;

public sealed class CallGraphTests
{
    [Fact]
    public void Traffic_of_a_mesh_gateway_is_not_an_edge()
    {
        var gateway = new NodeService { Service = "mesh", Kind = ServiceKinds.MeshGateway };

        var topology = new CallGraph([], allowsByDefault: false, static _ => true).Build(
            new ServiceDump { Nodes = [new() { Service = gateway }] },
            "dc1",
            [new() { Source = "mesh", Destination = "api" }, new() { Source = "web", Destination = "api" }]
        );

        Assert.Equal("web", Assert.Single(topology.Edges ?? []).Source);
    }

    [Fact]
    public void Gateways_have_their_kind_and_external_services_name_their_terminating_gateway()
    {
        var proxies = new ServiceDump
        {
            Nodes =
            [
                new()
                {
                    Service = new() { Service = "edge", Kind = ServiceKinds.ApiGateway },
                },
            ],
            Gateways =
            [
                new()
                {
                    Gateway = new() { Name = "egress" },
                    Service = new() { Name = "db" },
                    GatewayKind = ServiceKinds.TerminatingGateway,
                },
            ],
        };

        var services =
            new CallGraph([], allowsByDefault: true, static _ => true).Build(proxies, "dc1", []).Services ?? [];

        Assert.Equal(
            [("db", "", 0), ("edge", ServiceKinds.ApiGateway, 1), ("egress", ServiceKinds.TerminatingGateway, 0)],
            services.Select(static it => (it.Name, it.Kind, it.Healthy))
        );
        Assert.Equal(["egress"], services[0].Gateways ?? []);
    }

    /// <summary>Bug: 20 registrations made a response of a gigabyte.</summary>
    [Theory]
    [InlineData(3, 9000, false)]
    [InlineData(3, 90_000, true)]
    [InlineData(1000, 9000, true)]
    public void Edges_are_limited_by_their_number_and_their_names(int nameLength, int upstreams, bool isTruncated)
    {
        var sidecar = new NodeService
        {
            Proxy = new()
            {
                DestinationServiceName = new string('w', nameLength),
                Upstreams =
                [
                    .. Enumerable.Range(0, upstreams).Select(static it => new Upstream { DestinationName = $"u{it}" }),
                ],
            },
        };

        var topology = new CallGraph([], allowsByDefault: true, static _ => true).Build(
            new() { Nodes = [new() { Service = sidecar }] },
            "dc1",
            [new() { Source = "billing", Destination = "pay" }]
        );

        Assert.Equal("pay", topology.Edges?[0].Destination);
        Assert.Equal((isTruncated, isTruncated), (topology.Truncated, topology.Edges?.Count < upstreams));
    }
}
