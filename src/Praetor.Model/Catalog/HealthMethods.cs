using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>The methods for checks and the health of instances: <c>Health.*</c>.</summary>
public static class HealthMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>The instances of a service with their checks.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedCheckServiceNodes> ServiceNodes = Family.Add<
        ServiceSpecificRequest,
        IndexedCheckServiceNodes
    >("Health.ServiceNodes", MethodTraits.SharedRead);

    /// <summary>The checks of a node.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedHealthChecks> NodeChecks = Family.Add<
        NodeSpecificRequest,
        IndexedHealthChecks
    >("Health.NodeChecks", MethodTraits.SharedRead);

    /// <summary>The checks of a service.</summary>
    public static readonly RpcMethod<ServiceSpecificRequest, IndexedHealthChecks> ServiceChecks = Family.Add<
        ServiceSpecificRequest,
        IndexedHealthChecks
    >("Health.ServiceChecks", MethodTraits.SharedRead);

    /// <summary>The checks in a state.</summary>
    public static readonly RpcMethod<ChecksInStateRequest, IndexedHealthChecks> ChecksInState = Family.Add<
        ChecksInStateRequest,
        IndexedHealthChecks
    >("Health.ChecksInState", MethodTraits.SharedRead);

    /// <summary>Tells a client agent whether its subscriptions are up to date. Consul's servers lack it.</summary>
    public static readonly RpcMethod<ServiceVersionsRequest, ServiceVersions> ServiceVersions = Family.Add<
        ServiceVersionsRequest,
        ServiceVersions
    >("Praetor.ServiceVersions", MethodTraits.Read);
}
