using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Peerings;

/// <summary>The request of <see cref="PeeringMethods.GenerateToken"/>.</summary>
[WireRecord]
public sealed partial record PeeringTokenRequest : WriteRequest
{
    /// <summary>This cluster's name for the peer.</summary>
    public string PeerName { get; init; } = "";

    /// <summary>Used only if the peering is new.</summary>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>The only addresses that the peer should dial, such as that of a load balancer.</summary>
    public IReadOnlyList<string>? ServerExternalAddresses { get; init; }
}

/// <summary>The reply of <see cref="PeeringMethods.GenerateToken"/>.</summary>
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

    /// <summary>The token that the peer has generated.</summary>
    public string PeeringToken { get; init; } = "";

    public IReadOnlyDictionary<string, string>? Meta { get; init; }
}

/// <summary>
/// The request of <see cref="PeeringMethods.Write"/>, and of <see cref="PeeringMethods.Delete"/>, which uses only the
/// name.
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

/// <summary>The reply of <see cref="PeeringMethods.ExchangeSecret"/>.</summary>
[WireRecord]
public sealed partial record ExchangedSecret
{
    /// <summary>The caller opens its streams with it.</summary>
    public string StreamSecret { get; init; } = "";
}
