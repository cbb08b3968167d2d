using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>How an ingress gateway, or one of its listeners, accepts TLS.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressTls
{
    /// <summary>Whether it serves a certificate of the mesh's authority.</summary>
    public bool Enabled { get; init; }

    [FieldName("SDS")]
    [JsonField(OmitEmpty = true)]
    public SdsCertificate? Sds { get; init; }

    /// <summary><c>TLS_AUTO</c>, <c>TLSv1_0</c> to <c>TLSv1_3</c>, or empty for the default.</summary>
    [FieldName("TLSMinVersion")]
    [JsonField(OmitEmpty = true)]
    public string TlsMinVersion { get; init; } = "";

    [FieldName("TLSMaxVersion")]
    [JsonField(OmitEmpty = true)]
    public string TlsMaxVersion { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? CipherSuites { get; init; }
}

/// <summary>The certificate for the hosts of one service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IngressServiceTls
{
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
    /// <summary>Envoy's cluster of that service; empty for that of the listener or the gateway.</summary>
    [JsonField(OmitEmpty = true)]
    public string ClusterName { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string CertResource { get; init; } = "";
}
