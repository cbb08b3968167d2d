using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>How an imported service is reached through the mesh.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record PeeringServiceMeta
{
    /// <summary>The TLS server names (SNI) that lead to the imported service.</summary>
    [FieldName("SNI")]
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Sni { get; init; }

    /// <summary>The SPIFFE IDs that the imported service may present.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? SpiffeID { get; init; }

    /// <summary>The protocol of the imported service, for example <c>tcp</c> or <c>http</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Protocol { get; init; } = "";
}
