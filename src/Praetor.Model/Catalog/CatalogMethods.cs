using Praetor.Model.Rpc;
using Praetor.Model.Summaries;

namespace Praetor.Model.Catalog;

/// <summary>The methods for nodes and services: <c>Catalog.*</c>, and the dumps of <c>Internal.*</c>.</summary>
public static class CatalogMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Registers a node, optionally with a service instance and checks.</summary>
    public static readonly RpcMethod<RegisterRequest, EmptyReply> Register = Family.AddCatalogWrite<RegisterRequest>(
        "Catalog.Register"
    );

    /// <summary>Removes a service instance, a check or a node from the catalog.</summary>
    public static readonly RpcMethod<DeregisterRequest, EmptyReply> Deregister =
        Family.AddCatalogWrite<DeregisterRequest>("Catalog.Deregister");

    /// <summary>The names of all datacenters, the nearest first.</summary>
    public static readonly RpcMethod<DatacentersRequest, IReadOnlyList<string>?> ListDatacenters = Family.Add<
        DatacentersRequest,
        IReadOnlyList<string>?
    >("Catalog.ListDatacenters", MethodTraits.SharedRead, WireCodecs.List(WireCodecs.Text));

    public static readonly RpcMethod<DCSpecificRequest, IndexedNodes> ListNodes = Family.Add<
        DCSpecificRequest,
        IndexedNodes
    >("Catalog.ListNodes", MethodTraits.SharedRead);

    /// <summary>All services with their tags.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedServices> ListServices = Family.Add<
        DCSpecificRequest,
        IndexedServices
    >("Catalog.ListServices", MethodTraits.SharedRead);

    /// <summary>The names of all services.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedServiceList> ServiceList = Family.Add<
        DCSpecificRequest,
        IndexedServiceList
    >("Catalog.ServiceList", MethodTraits.SharedRead);

    /// <summary>The instances of a service.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedServiceNodes> ServiceNodes = Family.Add<
        ServiceSpecificRequest,
        IndexedServiceNodes
    >("Catalog.ServiceNodes", MethodTraits.SharedRead);

    /// <summary>The instances on a node, by ID.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedNodeServices> NodeServices = Family.Add<
        NodeSpecificRequest,
        IndexedNodeServices
    >("Catalog.NodeServices", MethodTraits.SharedRead);

    /// <summary>The instances on a node.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedNodeServiceList> NodeServiceList = Family.Add<
        NodeSpecificRequest,
        IndexedNodeServiceList
    >("Catalog.NodeServiceList", MethodTraits.SharedRead);

    /// <summary>Lists the services behind a gateway.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedGatewayServices> GatewayServices = Family.Add<
        ServiceSpecificRequest,
        IndexedGatewayServices
    >("Catalog.GatewayServices", MethodTraits.SharedRead);

    /// <summary>All nodes with their services and checks.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedNodeDump> NodeDump = Family.Add<
        DCSpecificRequest,
        IndexedNodeDump
    >("Internal.NodeDump", MethodTraits.Read);

    /// <summary>One node with its services and checks.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedNodeDump> NodeInfo = Family.Add<
        NodeSpecificRequest,
        IndexedNodeDump
    >("Internal.NodeInfo", MethodTraits.Read);

    /// <summary>The instances of all services.</summary>
    public static readonly RpcMethod<ServiceDumpRequest, ServiceDump> ServiceDump = Family.Add<
        ServiceDumpRequest,
        ServiceDump
    >("Internal.ServiceDump", MethodTraits.Read);

    /// <summary>The instances of the services behind a gateway.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, GatewayServiceDump> GatewayServiceDump = Family.Add<
        ServiceSpecificRequest,
        GatewayServiceDump
    >("Internal.GatewayServiceDump", MethodTraits.Read);

    /// <summary>The numbers of nodes, instances and checks by status.</summary>
    public static readonly RpcMethod<DCSpecificRequest, CatalogOverview> Overview = Family.Add<
        DCSpecificRequest,
        CatalogOverview
    >("Internal.CatalogOverview", MethodTraits.Read);

    /// <summary>Returns the virtual IP address of a service, or an empty string.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, string> VirtualIPForService = Family.Add<
        ServiceSpecificRequest,
        string
    >("Catalog.VirtualIPForService", MethodTraits.SharedRead, WireCodecs.Text);

    /// <summary>
    /// Finds the node or service that has an address. Consul's servers lack this method, so their client agents must
    /// search the whole catalog.
    /// </summary>
    public static readonly RpcMethod<AddressOwnerRequest, AddressOwner> AddressOwner = Family.Add<
        AddressOwnerRequest,
        AddressOwner
    >("Praetor.AddressOwner", MethodTraits.Read);

    /// <summary>
    /// The totals of the catalog, and its services and nodes in the worst state. Consul lacks this method.
    /// </summary>
    public static readonly RpcMethod<CatalogSummaryRequest, IndexedCatalogSummary> Summary = Family.Add<
        CatalogSummaryRequest,
        IndexedCatalogSummary
    >("Praetor.CatalogSummary", MethodTraits.Read);
}
