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

/// <summary>Asks <c>FederationState.Get</c>.</summary>
[WireRecord]
public sealed partial record FederationStateQuery : QueryOptions, IServerRequest
{
    /// <summary>The datacenter whose state is meant. Unlike in other requests, it does not say who answers.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Where the request is to be answered.</summary>
    public string TargetDatacenter { get; init; } = "";

    string IServerRequest.Datacenter => TargetDatacenter;
}

/// <summary>Answers <c>FederationState.Get</c>.</summary>
[WireRecord]
public sealed partial record FederationStateReply : QueryMeta
{
    /// <summary>Null if the datacenter has none.</summary>
    public FederationState? State { get; init; }
}

/// <summary>Answers <c>FederationState.List</c>.</summary>
[WireRecord]
public sealed partial record IndexedFederationStates : QueryMeta
{
    /// <summary>In the order of the names of their datacenters.</summary>
    public IReadOnlyList<FederationState>? States { get; init; }
}

/// <summary>Answers <c>FederationState.ListMeshGateways</c>.</summary>
[WireRecord]
public sealed partial record DatacenterGateways : QueryMeta
{
    /// <summary>By datacenter; one without gateways is left out.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<CheckServiceNode>?>? DatacenterNodes { get; init; }
}
