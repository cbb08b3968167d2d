using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>The <c>mesh</c> config entry holds mesh-wide settings. There is only one, and it stores no name.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshConfig : ConfigEntryRecord, IConfigEntryRecord<MeshConfig>
{
    /// <summary>The kind must be <c>mesh</c>. This field is required.</summary>
    /// <remarks>Consul has this field only in JSON.</remarks>
    [WireField(Ignore = true)]
    public string Kind { get; init; } = ConfigEntryKinds.Mesh;

    /// <summary>The settings of all transparent proxies.</summary>
    public MeshTransparentProxy TransparentProxy { get; init; } = MeshTransparentProxy.Empty;

    /// <summary>Whether other config entries may set <c>MutualTLSMode</c> to <c>permissive</c>.</summary>
    [FieldName("AllowEnablingPermissiveMutualTLS")]
    [JsonField(OmitEmpty = true)]
    public bool AllowEnablingPermissiveMutualTls { get; init; }

    /// <summary>
    /// Whether Envoy rejects routes that lead to a cluster which it does not have. With <c>false</c>, Envoy accepts the
    /// routes, and only the requests for the missing cluster fail. The default is <c>true</c>.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public bool? ValidateClusters { get; init; }

    /// <summary>The TLS versions and cipher suites for connections between proxies.</summary>
    [FieldName("TLS")]
    [JsonField(OmitEmpty = true)]
    public MeshTls? Tls { get; init; }

    /// <summary>The settings of all HTTP listeners.</summary>
    [FieldName("HTTP")]
    [JsonField(OmitEmpty = true)]
    public MeshHttp? Http { get; init; }

    /// <summary>The settings of all cluster peerings.</summary>
    [JsonField(OmitEmpty = true)]
    public MeshPeering? Peering { get; init; }

    /// <inheritdoc/>
    public MeshConfig Normalize() => this;

    /// <inheritdoc/>
    public string? Fault() =>
        EntryRules.ValidateMeta(Meta)
        ?? EntryRules.After("error in incoming TLS configuration: ", Tls?.Incoming?.Fault())
        ?? EntryRules.After("error in outgoing TLS configuration: ", Tls?.Outgoing?.Fault())
        ?? EntryRules.After(
            "error in HTTP.Incoming.RequestNormalization: ",
            Http?.Incoming?.RequestNormalization?.Fault()
        );
}

/// <summary>Settings of all transparent proxies.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshTransparentProxy
{
    /// <summary>Whether transparent proxies reject connections to addresses outside the service mesh.</summary>
    public bool MeshDestinationsOnly { get; init; }
}

/// <summary>The TLS between proxies, for the connections that a proxy accepts and for those that it opens.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshTls
{
    /// <summary>The settings for connections that a proxy accepts.</summary>
    [JsonField(OmitEmpty = true)]
    public MeshTlsParameters? Incoming { get; init; }

    /// <summary>The settings for connections that a proxy opens.</summary>
    [JsonField(OmitEmpty = true)]
    public MeshTlsParameters? Outgoing { get; init; }
}

/// <summary>Versions and cipher suites of one direction.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshTlsParameters
{
    /// <summary>
    /// The lowest TLS version, which is <c>TLS_AUTO</c>, <c>TLSv1_0</c>, <c>TLSv1_1</c>, <c>TLSv1_2</c> or
    /// <c>TLSv1_3</c>. The default is chosen by the proxy.
    /// </summary>
    [FieldName("TLSMinVersion")]
    [JsonField(OmitEmpty = true)]
    public string TlsMinVersion { get; init; } = "";

    /// <summary>
    /// The highest TLS version, with the same choices as the lowest version. The default is chosen by the proxy.
    /// </summary>
    [FieldName("TLSMaxVersion")]
    [JsonField(OmitEmpty = true)]
    public string TlsMaxVersion { get; init; } = "";

    /// <summary>
    /// The cipher suites for TLS 1.2 and earlier, for example <c>TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256</c>. The
    /// default is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? CipherSuites { get; init; }

    internal string? Fault() => TlsParameterRules.Validate((TlsMinVersion, TlsMaxVersion), CipherSuites);
}

/// <summary>Settings of all HTTP listeners.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshHttp
{
    /// <summary>
    /// Whether proxies remove the <c>X-Forwarded-Client-Cert</c> header, which tells the application who the client is.
    /// </summary>
    public bool SanitizeXForwardedClientCert { get; init; }

    /// <summary>The settings for requests that a proxy receives for its service.</summary>
    /// <remarks>Consul added this field in version 1.20.1.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public MeshIncomingHttp? Incoming { get; init; }
}

/// <summary>Settings of all peerings.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshPeering
{
    /// <summary>Whether the servers of peered clusters connect to each other through mesh gateways.</summary>
    public bool PeerThroughMeshGateways { get; init; }
}
