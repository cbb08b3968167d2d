using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>
/// The methods that say which service reaches which, and through which gateways. Proxies are configured from them.
/// </summary>
public static class TopologyMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>The services that intentions allow a service to call: the upstreams of its transparent proxy.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedServiceList> IntentionUpstreams = Family.Add<
        ServiceSpecificRequest,
        IndexedServiceList
    >("Internal.IntentionUpstreams", MethodTraits.Read);

    /// <summary>Lists the allowed destinations outside the catalog, which <c>service-defaults</c> define.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedServiceList> IntentionDestinations = Family.Add<
        ServiceSpecificRequest,
        IndexedServiceList
    >("Internal.IntentionUpstreamsDestination", MethodTraits.Read);

    /// <summary>
    /// The instances of the gateways of <see cref="ServiceSpecificRequest.ServiceKind"/> that serve a service.
    /// </summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedCheckServiceNodes> ServiceGateways = Family.Add<
        ServiceSpecificRequest,
        IndexedCheckServiceNodes
    >("Internal.ServiceGateways", MethodTraits.Read);

    /// <summary>The intentions of the services behind the gateway that the match names.</summary>
    public static readonly RpcMethod<IntentionQueryRequest, IndexedIntentions> GatewayIntentions = Family.Add<
        IntentionQueryRequest,
        IndexedIntentions
    >("Internal.GatewayIntentions", MethodTraits.Read);

    /// <summary>The services that a service calls, and those that call it.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedServiceTopology> ServiceTopology = Family.Add<
        ServiceSpecificRequest,
        IndexedServiceTopology
    >("Internal.ServiceTopology", MethodTraits.Read);

    /// <summary>Replaces the virtual addresses that an operator has given a service.</summary>
    public static readonly RpcMethod<ManualVirtualIPsRequest, ManualVirtualIPsReply> AssignManualVirtualIPs =
        Family.Add<ManualVirtualIPsRequest, ManualVirtualIPsReply>(
            "Internal.AssignManualServiceVIPs",
            MethodTraits.Write
        );

    /// <summary>
    /// The services that are imported from peers. Consul's agents call it for each transparent proxy.
    /// </summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedPeeredServices> PeeredUpstreams = Family.Add<
        DCSpecificRequest,
        IndexedPeeredServices
    >("Internal.PeeredUpstreams", MethodTraits.Read);

    /// <summary>The services that are exported, by peer. Consul's agents call it for each mesh gateway.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedExportedServices> ExportedPeeredServices = Family.Add<
        DCSpecificRequest,
        IndexedExportedServices
    >("Internal.ExportedPeeredServices", MethodTraits.Read);

    /// <summary>The services that are exported to the peer that the request names.</summary>
    public static readonly RpcMethod<ServiceDumpRequest, IndexedServiceList> ExportedServicesForPeer = Family.Add<
        ServiceDumpRequest,
        IndexedServiceList
    >("Internal.ExportedServicesForPeer", MethodTraits.Read);

    /// <summary>Tells the leader the states of an agent's proxies. Consul lacks this method.</summary>
    public static readonly RpcMethod<ProxyReport, EmptyReply> ReportProxies = Family.Add<ProxyReport, EmptyReply>(
        "Praetor.ReportProxies",
        MethodTraits.Write
    );

    /// <summary>
    /// The reported proxies of a service, or of all if the request names none. Consul lacks this method.
    /// </summary>
    public static readonly RpcMethod<ServiceSpecificRequest, ReportedProxies> ListProxies = Family.Add<
        ServiceSpecificRequest,
        ReportedProxies
    >("Praetor.ListProxies", MethodTraits.Read);

    /// <summary>The reported traffic, summed for each pair of services. Consul lacks this method.</summary>
    public static readonly RpcMethod<DCSpecificRequest, ReportedTraffic> ListTraffic = Family.Add<
        DCSpecificRequest,
        ReportedTraffic
    >("Praetor.ListTraffic", MethodTraits.Read);

    /// <summary>The leader's counters of the reported traffic. Consul lacks this method.</summary>
    public static readonly RpcMethod<DCSpecificRequest, CallTotalsReply> ListCallTotals = Family.Add<
        DCSpecificRequest,
        CallTotalsReply
    >("Praetor.ListCallTotals", MethodTraits.Read);

    /// <summary>The leader's history of the calls to one service. Consul lacks this method.</summary>
    public static readonly RpcMethod<ServiceTrafficRequest, ServiceTraffic> ServiceTraffic = Family.Add<
        ServiceTrafficRequest,
        ServiceTraffic
    >("Praetor.ServiceTraffic", MethodTraits.Read);
}
