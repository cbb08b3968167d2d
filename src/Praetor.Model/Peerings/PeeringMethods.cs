using Praetor.Model.Rpc;

namespace Praetor.Model.Peerings;

/// <summary>
/// The methods for peerings. Consul offers them only through gRPC, under the same names. A peering belongs to one
/// datacenter, so the requests have no datacenter field.
/// </summary>
public static class PeeringMethods
{
    /// <summary>
    /// The limit of a request, in bytes: enough for the largest metadata and a token with dozens of root certificates.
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

    /// <summary>Establishes a peering with another cluster's token.</summary>
    public static readonly RpcMethod<EstablishPeeringRequest, EmptyReply> Establish = Family.AddGrpc<
        EstablishPeeringRequest,
        EmptyReply
    >("Peering.Establish", MethodTraits.Write);

    /// <summary>Reads one peering by name, with its stream status on the responding server.</summary>
    public static readonly RpcMethod<PeeringQuery, IndexedPeering> Read = Family.AddGrpc<PeeringQuery, IndexedPeering>(
        "Peering.PeeringRead",
        MethodTraits.Read
    );

    /// <summary>Lists all peerings with their stream status, sorted by name.</summary>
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
    /// Marks a peering for deletion. The leader then removes the imported data and the peering's record.
    /// </summary>
    public static readonly RpcMethod<PeeringChange, EmptyReply> Delete = Family.AddGrpc<PeeringChange, EmptyReply>(
        "Peering.PeeringDelete",
        MethodTraits.Write
    );

    /// <summary>Reads the root certificates of one peer.</summary>
    public static readonly RpcMethod<PeeringQuery, IndexedTrustBundle> ReadTrustBundle = Family.AddGrpc<
        PeeringQuery,
        IndexedTrustBundle
    >("Peering.TrustBundleRead", MethodTraits.Read);

    /// <summary>
    /// Lists the trust bundles of the peers that may call a service. A mesh gateway gets the bundles of all peers.
    /// </summary>
    public static readonly RpcMethod<TrustBundleQuery, IndexedTrustBundles> TrustBundlesOfService = Family.AddGrpc<
        TrustBundleQuery,
        IndexedTrustBundles
    >("Peering.TrustBundleListByService", MethodTraits.Read);

    /// <summary>
    /// Exchanges the peering token's secret for the stream secret. The other cluster calls this method.
    /// </summary>
    public static readonly RpcMethod<ExchangeSecretCall, ExchangedSecret> ExchangeSecret = Family.AddGrpc<
        ExchangeSecretCall,
        ExchangedSecret
    >("Peering.ExchangeSecret", MethodTraits.Write);
}
