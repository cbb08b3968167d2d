using Praetor.Model.Rpc;

namespace Praetor.Model.Peerings;

/// <summary>
/// The methods for peerings. Consul has them by gRPC only, where each is a method of the same name. A peering belongs
/// to one datacenter, so no request names one.
/// </summary>
public static class PeeringMethods
{
    /// <summary>
    /// The limit of a request, in bytes: enough for the largest metadata and a token with dozens of roots.
    /// </summary>
    public const int RequestLengthMax = 128 * 1024;

    internal static readonly MethodFamily Family = new();

    /// <summary>
    /// Creates the peering if it is new, and a token with which another cluster can establish it once.
    /// </summary>
    public static readonly RpcMethod<PeeringTokenRequest, PeeringTokenReply> GenerateToken = Family.AddGrpc<
        PeeringTokenRequest,
        PeeringTokenReply
    >("Peering.GenerateToken", MethodTraits.Write);

    /// <summary>Uses the token of another cluster.</summary>
    public static readonly RpcMethod<EstablishPeeringRequest, EmptyReply> Establish = Family.AddGrpc<
        EstablishPeeringRequest,
        EmptyReply
    >("Peering.Establish", MethodTraits.Write);

    /// <summary>The peering with the name, with the state of its stream as the server that answers knows it.</summary>
    public static readonly RpcMethod<PeeringQuery, IndexedPeering> Read = Family.AddGrpc<PeeringQuery, IndexedPeering>(
        "Peering.PeeringRead",
        MethodTraits.Read
    );

    /// <summary>The same for all peerings, sorted by name.</summary>
    public static readonly RpcMethod<PeeringQuery, IndexedPeerings> List = Family.AddGrpc<
        PeeringQuery,
        IndexedPeerings
    >("Peering.PeeringList", MethodTraits.Read);

    /// <summary>Replaces the record of a peering. Consul has no HTTP endpoint for it.</summary>
    public static readonly RpcMethod<PeeringChange, EmptyReply> Write = Family.AddGrpc<PeeringChange, EmptyReply>(
        "Peering.PeeringWrite",
        MethodTraits.Write
    );

    /// <summary>
    /// Marks the peering with the name for deletion. The leader then removes what was imported, and the record.
    /// </summary>
    public static readonly RpcMethod<PeeringChange, EmptyReply> Delete = Family.AddGrpc<PeeringChange, EmptyReply>(
        "Peering.PeeringDelete",
        MethodTraits.Write
    );

    /// <summary>The roots of the peer with the name.</summary>
    public static readonly RpcMethod<PeeringQuery, IndexedTrustBundle> ReadTrustBundle = Family.AddGrpc<
        PeeringQuery,
        IndexedTrustBundle
    >("Peering.TrustBundleRead", MethodTraits.Read);

    /// <summary>The roots of the peers that may call a service; for a mesh gateway those of all peers.</summary>
    public static readonly RpcMethod<TrustBundleQuery, IndexedTrustBundles> TrustBundlesOfService = Family.AddGrpc<
        TrustBundleQuery,
        IndexedTrustBundles
    >("Peering.TrustBundleListByService", MethodTraits.Read);

    /// <summary>Called by the other cluster: gives the secret of the stream for that of the token.</summary>
    public static readonly RpcMethod<ExchangeSecretCall, ExchangedSecret> ExchangeSecret = Family.AddGrpc<
        ExchangeSecretCall,
        ExchangedSecret
    >("Peering.ExchangeSecret", MethodTraits.Write);
}
