using System.Buffers.Text;
using System.Text;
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
    /// <summary>
    /// The type of the Envoy cluster, which is <c>STRICT_DNS</c>, <c>LOGICAL_DNS</c> or <c>STATIC</c>. The servers also
    /// accept <c>EDS</c> and <c>ORIGINAL_DST</c>, but a proxy cannot download keys with those types. The default is
    /// <c>STRICT_DNS</c> for a host name, and <c>STATIC</c> for an IP address.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string DiscoveryType { get; init; } = "";

    /// <summary>The CA certificates that verify the key server.</summary>
    [FieldName("TLSCertificates")]
    [JsonField(OmitEmpty = true)]
    public KeySetTrust? TlsCertificates { get; init; }

    /// <summary>The timeout for connecting to the key server. The default is chosen by the proxy.</summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration ConnectTimeout { get; init; }
}

/// <summary>The CAs that verify the server. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record KeySetTrust
{
    /// <summary>
    /// Takes the CA certificates from a certificate provider in Envoy's bootstrap configuration. Set either this field
    /// or <c>TrustedCA</c>.
    /// </summary>
    [FieldName("CaCertificateProviderInstance")]
    [JsonField(OmitEmpty = true)]
    public CertificateProviderInstance? CACertificateProviderInstance { get; init; }

    /// <summary>
    /// Takes the CA certificates from a file, an environment variable or the config entry. Set exactly one of its
    /// fields.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public TrustedCA? TrustedCA { get; init; }
}

/// <summary>A certificate provider of Envoy's bootstrap configuration.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record CertificateProviderInstance
{
    /// <summary>The name of the certificate provider in Envoy's bootstrap configuration.</summary>
    [JsonField(OmitEmpty = true)]
    public string InstanceName { get; init; } = "";

    /// <summary>The name of the certificate within the certificate provider.</summary>
    [JsonField(OmitEmpty = true)]
    public string CertificateName { get; init; } = "";
}

/// <summary>The source of the CA certificates. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record TrustedCA
{
    /// <summary>The path of a PEM file on the proxy's host.</summary>
    [JsonField(OmitEmpty = true)]
    public string Filename { get; init; } = "";

    /// <summary>The name of the proxy's environment variable that contains the certificates.</summary>
    [JsonField(OmitEmpty = true)]
    public string EnvironmentVariable { get; init; } = "";

    /// <summary>The certificates in PEM format.</summary>
    [JsonField(OmitEmpty = true)]
    public string InlineString { get; init; } = "";

    /// <summary>The bytes of the certificates in PEM format.</summary>
    [JsonField(OmitEmpty = true)]
    public byte[]? InlineBytes { get; init; }

    /// <summary>
    /// Removes the layers of base64 around PEM text. A request's string is taken as it is, but JSON output has base64,
    /// so <c>config write</c> and each copy of a response add one layer.
    /// </summary>
    internal TrustedCA Decode()
    {
        var bytes = InlineBytes ?? [];
        while (bytes.Length > 0 && Base64.IsValid(bytes, out var length) && length > 0)
        {
            bytes = Convert.FromBase64String(Encoding.ASCII.GetString(bytes));
        }

        return bytes.AsSpan().IndexOf("-----BEGIN "u8) >= 0 ? this with { InlineBytes = bytes } : this;
    }
}
