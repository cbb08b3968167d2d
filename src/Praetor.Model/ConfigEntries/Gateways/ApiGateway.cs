using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Intentions;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The <c>api-gateway</c> config entry defines listeners, to which routes bind.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ApiGateway : ConfigEntryRecord, IConfigEntryRecord<ApiGateway>
{
    /// <summary>The kind must be <c>api-gateway</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.ApiGateway;

    /// <summary>The service name under which the gateway is registered. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>The ports on which the gateway accepts traffic. This field is required.</summary>
    public IReadOnlyList<ApiGatewayListener>? Listeners { get; init; }

    /// <summary>
    /// Reports whether the gateway is valid and whether its routes conflict. The servers set this field.
    /// </summary>
    public EntryStatus Status { get; init; } = EntryStatus.Empty;

    public ApiGateway Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ApiGateway,
            Listeners = Listeners?.Select(static it => it.Normalize()).ToList(),
        };

    public string? Fault() => ApiGatewayRules.Validate(this);
}

/// <summary>One port of an <see cref="ApiGateway"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ApiGatewayListener
{
    /// <summary>
    /// A unique name of lowercase letters, digits, dashes and dots. A route selects the listener by this name in
    /// <c>SectionName</c>. This field is required.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The host name that an <c>http</c> listener serves. The name may start with a wildcard label, for example
    /// <c>*.example.com</c>. The default is every host.
    /// </summary>
    public string Hostname { get; init; } = "";

    /// <summary>The port to listen on, from 1 to 65535. This field is required.</summary>
    public int Port { get; init; }

    /// <summary>The protocol of the listener, which is <c>tcp</c> or <c>http</c>. This field is required.</summary>
    public string Protocol { get; init; } = "";

    /// <summary>
    /// The certificates and TLS settings of the listener. A listener without certificates does not use TLS.
    /// </summary>
    [FieldName("TLS")]
    public ApiGatewayTls Tls { get; init; } = ApiGatewayTls.Empty;

    /// <summary>
    /// A policy for all routes of an <c>http</c> listener. This policy replaces the policy of each route.
    /// </summary>
    /// <remarks>Consul added this field in version 1.17.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public ListenerPolicy? Override { get; init; }

    /// <summary>The policy for those routes of an <c>http</c> listener that have no policy of their own.</summary>
    /// <remarks>Consul added this field in version 1.17.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public ListenerPolicy? Default { get; init; }

    /// <inheritdoc cref="ServiceDefaults.MaxRequestHeadersKB"/>
    /// <remarks>Consul added this field in version 1.21.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public uint? MaxRequestHeadersKB { get; init; }

    internal ApiGatewayListener Normalize() =>
        this with
        {
            Protocol = Protocol.ToLowerInvariant(),
            Tls = Tls with
            {
                Certificates = EntryReference.WithKind(Tls.Certificates, ConfigEntryKinds.InlineCertificate),
            },
        };
}

/// <summary>The requirements that each request to a listener must meet.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ListenerPolicy
{
    /// <summary>Requires a valid JSON Web Token (JWT) in each request.</summary>
    [FieldName("JWT")]
    public JwtRequirement? Jwt { get; init; }
}

/// <summary>The TLS settings of a listener. Without certificates, TLS is disabled.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ApiGatewayTls
{
    /// <summary>
    /// The <c>inline-certificate</c> or <c>file-system-certificate</c> config entries that the listener serves.
    /// </summary>
    public IReadOnlyList<EntryReference>? Certificates { get; init; }

    /// <inheritdoc cref="MeshTlsParameters.TlsMaxVersion"/>
    public string MaxVersion { get; init; } = "";

    /// <inheritdoc cref="MeshTlsParameters.TlsMinVersion"/>
    public string MinVersion { get; init; } = "";

    /// <inheritdoc cref="MeshTlsParameters.CipherSuites"/>
    public IReadOnlyList<string>? CipherSuites { get; init; }

    /// <summary>Whether TLS versions or cipher suites are set. Consul 1.16 does not pass them to Envoy.</summary>
    public bool RestrictsHandshake() =>
        MinVersion is not ("" or "TLS_AUTO") || MaxVersion is not ("" or "TLS_AUTO") || CipherSuites is { Count: > 0 };
}
