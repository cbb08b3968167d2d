using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>How a proxy connects to the server of a <see cref="RemoteKeySet"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record KeySetCluster
{
    /// <summary>Envoy's type of cluster, such as <c>STRICT_DNS</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string DiscoveryType { get; init; } = "";

    [FieldName("TLSCertificates")]
    [JsonField(OmitEmpty = true)]
    public KeySetTrust? TlsCertificates { get; init; }

    [JsonField(OmitEmpty = true)]
    public GoDuration ConnectTimeout { get; init; }
}

/// <summary>The authorities that verify the server. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record KeySetTrust
{
    [FieldName("CaCertificateProviderInstance")]
    [JsonField(OmitEmpty = true)]
    public CertificateProviderInstance? CACertificateProviderInstance { get; init; }

    [JsonField(OmitEmpty = true)]
    public TrustedCA? TrustedCA { get; init; }
}

/// <summary>A certificate provider of Envoy's bootstrap configuration.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record CertificateProviderInstance
{
    [JsonField(OmitEmpty = true)]
    public string InstanceName { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string CertificateName { get; init; } = "";
}

/// <summary>Where the certificates of the authorities are. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record TrustedCA
{
    [JsonField(OmitEmpty = true)]
    public string Filename { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string EnvironmentVariable { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string InlineString { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public byte[]? InlineBytes { get; init; }
}
