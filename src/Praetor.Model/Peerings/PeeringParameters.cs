using Praetor.Foundation.Wire;

namespace Praetor.Model.Peerings;

/// <summary>The body of an HTTP request that generates a token, or establishes a peering with one.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringParameters
{
    /// <summary>This cluster's name for the peer.</summary>
    [JsonField(OmitEmpty = true)]
    public string PeerName { get; init; } = "";

    /// <summary>What the other cluster has generated; only for establishing.</summary>
    [JsonField(OmitEmpty = true)]
    public string PeeringToken { get; init; } = "";

    /// <summary>Only Consul Enterprise has partitions.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>Only for a token: see <see cref="PeeringTokenRequest.ServerExternalAddresses"/>.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? ServerExternalAddresses { get; init; }
}
