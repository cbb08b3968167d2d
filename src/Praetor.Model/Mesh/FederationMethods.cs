using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>The methods that write and read <see cref="FederationState"/>.</summary>
public static class FederationMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Writes or deletes the state of a datacenter, always in the primary one.</summary>
    public static readonly RpcMethod<FederationStateRequest, bool> Apply = Family.Add<FederationStateRequest, bool>(
        "FederationState.Apply",
        MethodTraits.Write,
        WireCodecs.Flag
    );

    /// <summary>The state of one datacenter.</summary>
    public static readonly RpcMethod<FederationStateQuery, FederationStateReply> Get = Family.Add<
        FederationStateQuery,
        FederationStateReply
    >("FederationState.Get", MethodTraits.Read);

    /// <summary>The states of all datacenters.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedFederationStates> List = Family.Add<
        DCSpecificRequest,
        IndexedFederationStates
    >("FederationState.List", MethodTraits.Read);

    /// <summary>The mesh gateways of all datacenters that the token may read.</summary>
    public static readonly RpcMethod<DCSpecificRequest, DatacenterGateways> ListMeshGateways = Family.Add<
        DCSpecificRequest,
        DatacenterGateways
    >("FederationState.ListMeshGateways", MethodTraits.Read);
}

/// <summary>The request of <c>FederationState.Get</c>.</summary>
[WireRecord]
public sealed partial record FederationStateQuery : QueryOptions, IServerRequest
{
    /// <summary>The datacenter whose state is read. Unlike in other requests, it does not route the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The datacenter that handles the request.</summary>
    public string TargetDatacenter { get; init; } = "";

    string IServerRequest.Datacenter => TargetDatacenter;
}

/// <summary>The reply of <c>FederationState.Get</c>.</summary>
[WireRecord]
public sealed partial record FederationStateReply : QueryMeta
{
    /// <summary>Null if the datacenter has none.</summary>
    public FederationState? State { get; init; }
}

/// <summary>The reply of <c>FederationState.List</c>.</summary>
[WireRecord]
public sealed partial record IndexedFederationStates : QueryMeta
{
    /// <summary>Sorted by datacenter name.</summary>
    public IReadOnlyList<FederationState>? States { get; init; }
}

/// <summary>The reply of <c>FederationState.ListMeshGateways</c>.</summary>
[WireRecord]
public sealed partial record DatacenterGateways : QueryMeta
{
    /// <summary>The gateways by datacenter. A datacenter without gateways is omitted.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<CheckServiceNode>?>? DatacenterNodes { get; init; }
}
