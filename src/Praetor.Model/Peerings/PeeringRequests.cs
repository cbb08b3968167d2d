using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Peerings;

/// <summary>The request of <see cref="PeeringMethods.GenerateToken"/>.</summary>
[WireRecord]
public sealed partial record PeeringTokenRequest : WriteRequest
{
    /// <summary>This cluster's name for the peer.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>Counts only for a new peering.</summary>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>The only addresses that the peer is to dial, such as that of a load balancer.</summary>
    public IReadOnlyList<string>? ServerExternalAddresses { get; init; }
}

/// <summary>Answers <see cref="PeeringMethods.GenerateToken"/>.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringTokenReply
{
    /// <summary>The peering token to pass to the other cluster. The token contains a secret.</summary>
    public string PeeringToken { get; init; } = "";
}

/// <summary>The request of <see cref="PeeringMethods.Establish"/>.</summary>
[WireRecord]
public sealed partial record EstablishPeeringRequest : WriteRequest
{
    /// <summary>This cluster's name for the peer.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>What the peer has generated.</summary>
    public string PeeringToken { get; init; } = "";

    public IReadOnlyDictionary<string, string>? Meta { get; init; }
}

/// <summary>
/// The request of <see cref="PeeringMethods.Write"/>, and of <see cref="PeeringMethods.Delete"/>, where only the name
/// counts.
/// </summary>
[WireRecord]
public sealed partial record PeeringChange : WriteRequest
{
    public PeeringDetails Peering { get; init; } = PeeringDetails.Empty;
}

/// <summary>The request of <see cref="PeeringMethods.ExchangeSecret"/>. The secret is its only credential.</summary>
[WireRecord]
public sealed partial record ExchangeSecretCall
{
    /// <summary>The ID of the peering in the cluster that is called.</summary>
    public string PeerID { get; init; } = "";

    public string EstablishmentSecret { get; init; } = "";
}

/// <summary>Answers <see cref="PeeringMethods.ExchangeSecret"/>.</summary>
[WireRecord]
public sealed partial record ExchangedSecret
{
    /// <summary>The caller opens its streams with it.</summary>
    public string StreamSecret { get; init; } = "";
}
