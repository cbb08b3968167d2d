using Praetor.Model.Catalog;
using Praetor.Model.Mesh;

namespace Praetor.Server.Tests.Federation;

/// <summary>Mesh gateways and federation states for tests.</summary>
internal static class SampleGateways
{
    /// <summary>A gateway at <c>lan-NAME:1</c>, and at <c>wan-NAME:2</c> for other datacenters.</summary>
    public static CheckServiceNode Create(string name, string status = HealthStatus.Passing, string exposes = "1") =>
        new()
        {
            Node = new Node { Name = name, Address = $"lan-{name}" },
            Service = new NodeService
            {
                Kind = ServiceKinds.MeshGateway,
                ID = name,
                Service = name,
                Port = 1,
                Meta = new SortedList<string, string> { ["consul-wan-federation"] = exposes },
                TaggedAddresses = new SortedList<string, ServiceAddress>
                {
                    ["wan"] = new() { Address = $"wan-{name}", Port = 2 },
                },
            },
            Checks = [new HealthCheck { Status = status }],
        };

    public static FederationState BuildState(string datacenter, params CheckServiceNode[] gateways) =>
        new() { Datacenter = datacenter, MeshGateways = gateways };
}
