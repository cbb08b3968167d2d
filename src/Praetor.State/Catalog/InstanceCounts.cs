using Praetor.Model.Catalog;

namespace Praetor.State.Catalog;

/// <summary>Numbers of service instances, as the usage report and the metrics show them.</summary>
internal readonly record struct InstanceCounts
{
    private const string ConnectNative = "connect-native";
    private const string ConsulService = "consul";

    public int All { get; private init; }

    /// <summary>The instances of typical services, apart from the servers' own service.</summary>
    public int Billable { get; private init; }

    /// <summary>The proxies, the gateways, and the instances of unknown kinds.</summary>
    public int NotTypical { get; private init; }

    private int Native { get; init; }
    private int Sidecars { get; init; }
    private int ApiGateways { get; init; }
    private int IngressGateways { get; init; }
    private int MeshGateways { get; init; }
    private int TerminatingGateways { get; init; }

    public static InstanceCounts Count(NodeService service) =>
        new()
        {
            All = 1,
            Billable = service is { Kind: ServiceKinds.Typical, Service: not ConsulService } ? 1 : 0,
            NotTypical = service.Kind != ServiceKinds.Typical ? 1 : 0,
            Native = service.Connect.Native ? 1 : 0,
            Sidecars = service.Kind == ServiceKinds.ConnectProxy ? 1 : 0,
            ApiGateways = service.Kind == ServiceKinds.ApiGateway ? 1 : 0,
            IngressGateways = service.Kind == ServiceKinds.IngressGateway ? 1 : 0,
            MeshGateways = service.Kind == ServiceKinds.MeshGateway ? 1 : 0,
            TerminatingGateways = service.Kind == ServiceKinds.TerminatingGateway ? 1 : 0,
        };

    public static InstanceCounts Add(InstanceCounts left, InstanceCounts right) =>
        new()
        {
            All = left.All + right.All,
            Billable = left.Billable + right.Billable,
            NotTypical = left.NotTypical + right.NotTypical,
            Native = left.Native + right.Native,
            Sidecars = left.Sidecars + right.Sidecars,
            ApiGateways = left.ApiGateways + right.ApiGateways,
            IngressGateways = left.IngressGateways + right.IngressGateways,
            MeshGateways = left.MeshGateways + right.MeshGateways,
            TerminatingGateways = left.TerminatingGateways + right.TerminatingGateways,
        };

    /// <summary>The numbers of the mesh's instances, by Consul's names of their kinds.</summary>
    public SortedList<string, int> ListMeshKinds() =>
        new(StringComparer.Ordinal)
        {
            [ServiceKinds.ApiGateway] = ApiGateways,
            [ConnectNative] = Native,
            [ServiceKinds.ConnectProxy] = Sidecars,
            [ServiceKinds.IngressGateway] = IngressGateways,
            [ServiceKinds.MeshGateway] = MeshGateways,
            [ServiceKinds.TerminatingGateway] = TerminatingGateways,
        };
}
