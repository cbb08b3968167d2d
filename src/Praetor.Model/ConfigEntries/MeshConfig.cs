using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>The entry <c>mesh</c>: settings of the whole mesh. There is one, and it stores no name.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshConfig : ConfigEntryRecord, IConfigEntryRecord<MeshConfig>
{
    /// <summary>Consul has it in JSON only.</summary>
    [WireField(Ignore = true)]
    public string Kind { get; init; } = ConfigEntryKinds.Mesh;

    public MeshTransparentProxy TransparentProxy { get; init; } = MeshTransparentProxy.Empty;

    /// <summary>Whether other entries may set the mutual TLS mode <c>permissive</c>.</summary>
    [FieldName("AllowEnablingPermissiveMutualTLS")]
    [JsonField(OmitEmpty = true)]
    public bool AllowEnablingPermissiveMutualTls { get; init; }

    [FieldName("TLS")]
    [JsonField(OmitEmpty = true)]
    public MeshTls? Tls { get; init; }

    [FieldName("HTTP")]
    [JsonField(OmitEmpty = true)]
    public MeshHttp? Http { get; init; }

    [JsonField(OmitEmpty = true)]
    public MeshPeering? Peering { get; init; }

    /// <inheritdoc/>
    public MeshConfig Normalize() => this;

    /// <inheritdoc/>
    public string? Fault() =>
        EntryRules.FaultOfMeta(Meta)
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
    /// <summary>Whether they refuse traffic to addresses outside of the mesh.</summary>
    public bool MeshDestinationsOnly { get; init; }
}

/// <summary>The TLS between proxies, for the connections that a proxy accepts and for those that it opens.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshTls
{
    [JsonField(OmitEmpty = true)]
    public MeshTlsParameters? Incoming { get; init; }

    [JsonField(OmitEmpty = true)]
    public MeshTlsParameters? Outgoing { get; init; }
}

/// <summary>Versions and cipher suites of one direction.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshTlsParameters
{
    /// <summary><c>TLS_AUTO</c>, <c>TLSv1_0</c> to <c>TLSv1_3</c>, or empty for the default.</summary>
    [FieldName("TLSMinVersion")]
    [JsonField(OmitEmpty = true)]
    public string TlsMinVersion { get; init; } = "";

    [FieldName("TLSMaxVersion")]
    [JsonField(OmitEmpty = true)]
    public string TlsMaxVersion { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? CipherSuites { get; init; }

    internal string? Fault() => TlsParameterRules.FaultOf((TlsMinVersion, TlsMaxVersion), CipherSuites);
}

/// <summary>Settings of all HTTP listeners.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record MeshHttp
{
    /// <summary>Whether proxies remove the header <c>X-Forwarded-Client-Cert</c>.</summary>
    public bool SanitizeXForwardedClientCert { get; init; }

    /// <summary>For the listeners that take requests. From Consul 1.20.1.</summary>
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
    /// <summary>Whether the servers of peers reach each other through mesh gateways.</summary>
    public bool PeerThroughMeshGateways { get; init; }
}
