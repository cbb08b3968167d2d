using Praetor.Foundation.Wire;

namespace Praetor.Model.Peerings;

/// <summary>The body of an HTTP request that generates a token, or establishes a peering with one.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringParameters
{
    /// <summary>This cluster's name for the peer. This field is required.</summary>
    [JsonField(OmitEmpty = true)]
    public string PeerName { get; init; } = "";

    /// <summary>The peering token from the other cluster. Set this field only when you establish a peering.</summary>
    [JsonField(OmitEmpty = true)]
    public string PeeringToken { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <inheritdoc cref="PeeringDetails.Meta"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>
    /// The addresses that the other cluster dials instead of the servers' own addresses, for example a load balancer.
    /// Set this field only when you generate a token.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? ServerExternalAddresses { get; init; }
}
