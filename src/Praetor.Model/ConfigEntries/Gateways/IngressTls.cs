using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>How an ingress gateway, or one of its listeners, accepts TLS.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressTls
{
    /// <summary>
    /// Whether the gateway serves TLS with a certificate from the service mesh's certificate authority (CA).
    /// </summary>
    public bool Enabled { get; init; }

    /// <summary>A certificate that Envoy fetches from your own secret discovery service (SDS).</summary>
    [FieldName("SDS")]
    [JsonField(OmitEmpty = true)]
    public SdsCertificate? Sds { get; init; }

    /// <inheritdoc cref="MeshTlsParameters.TlsMinVersion"/>
    [FieldName("TLSMinVersion")]
    [JsonField(OmitEmpty = true)]
    public string TlsMinVersion { get; init; } = "";

    /// <inheritdoc cref="MeshTlsParameters.TlsMaxVersion"/>
    [FieldName("TLSMaxVersion")]
    [JsonField(OmitEmpty = true)]
    public string TlsMaxVersion { get; init; } = "";

    /// <inheritdoc cref="MeshTlsParameters.CipherSuites"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? CipherSuites { get; init; }
}

/// <summary>The certificate for the hosts of one service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressServiceTls
{
    /// <inheritdoc cref="IngressTls.Sds"/>
    [FieldName("SDS")]
    [JsonField(OmitEmpty = true)]
    public SdsCertificate? Sds { get; init; }
}

/// <summary>A certificate that the proxy fetches from a secret discovery service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record SdsCertificate
{
    /// <summary>
    /// The name of the Envoy cluster that leads to the secret discovery service. The default is the value from the
    /// listener or gateway.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string ClusterName { get; init; } = "";

    /// <summary>The name of the certificate in the secret discovery service.</summary>
    [JsonField(OmitEmpty = true)]
    public string CertResource { get; init; } = "";
}
