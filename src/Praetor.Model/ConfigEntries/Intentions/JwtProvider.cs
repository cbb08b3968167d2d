using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>
/// The <c>jwt-provider</c> config entry defines how proxies find and verify the JSON web tokens of one issuer.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtProvider : ConfigEntryRecord, IConfigEntryRecord<JwtProvider>
{
    private const int ClockSkewSecondsDefault = 30;

    /// <summary>The kind must be <c>jwt-provider</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.JwtProvider;

    /// <summary>The name by which intentions and API gateways refer to the provider. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>The public keys that verify the signatures of tokens. This field is required.</summary>
    [FieldName("JSONWebKeySet")]
    [JsonField(OmitEmpty = true)]
    public JwtKeySet? JsonWebKeySet { get; init; }

    /// <summary>The value that a token's <c>iss</c> claim must have.</summary>
    [JsonField(OmitEmpty = true)]
    public string Issuer { get; init; } = "";

    /// <summary>The accepted values of a token's <c>aud</c> claim. The default is every audience.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Audiences { get; init; }

    /// <summary>
    /// The places in a request where the proxy looks for the token. The default is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<JwtLocation>? Locations { get; init; }

    /// <summary>Passes the payload of a verified token to the service in an HTTP header.</summary>
    [JsonField(OmitEmpty = true)]
    public JwtForwarding? Forwarding { get; init; }

    /// <summary>
    /// The tolerance for the times in a token, in seconds. Praetor stores this value but does not send it to proxies,
    /// so the built-in proxy allows 60 seconds. The default is <c>30</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int ClockSkewSeconds { get; init; }

    /// <summary>
    /// The settings of the proxy's cache of verified tokens. Praetor stores these settings but does not send them to
    /// proxies.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public JwtCache? CacheConfig { get; init; }

    /// <inheritdoc/>
    public JwtProvider Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.JwtProvider,
            ClockSkewSeconds = ClockSkewSeconds == 0 ? ClockSkewSecondsDefault : ClockSkewSeconds,
            JsonWebKeySet = DecodeTrustedCA(JsonWebKeySet),
        };

    /// <inheritdoc/>
    public string? Fault() => JwtProviderRules.Validate(this);

    private static JwtKeySet? DecodeTrustedCA(JwtKeySet? keys)
    {
        if (keys is not { Remote: { JwksCluster: { TlsCertificates: { TrustedCA: { } ca } trust } cluster } remote })
        {
            return keys;
        }

        var decoded = cluster with { TlsCertificates = trust with { TrustedCA = ca.Decode() } };
        return keys with { Remote = remote with { JwksCluster = decoded } };
    }
}

/// <summary>One location of a token in a request. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtLocation
{
    /// <summary>
    /// Reads the token from an HTTP header. Set exactly one of <c>Header</c>, <c>QueryParam</c> and <c>Cookie</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public JwtHeader? Header { get; init; }

    /// <summary>Reads the token from a query parameter.</summary>
    [JsonField(OmitEmpty = true)]
    public JwtLocationName? QueryParam { get; init; }

    /// <summary>Reads the token from a cookie.</summary>
    [JsonField(OmitEmpty = true)]
    public JwtLocationName? Cookie { get; init; }
}

/// <summary>A header that has a token.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtHeader
{
    /// <summary>The name of the HTTP header, for example <c>Authorization</c>. This field is required.</summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    /// <summary>
    /// The text before the token in the header's value, for example <c>Bearer</c> followed by a space.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string ValuePrefix { get; init; } = "";

    /// <summary>Whether the proxy also passes the header to the service.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Forward { get; init; }
}

/// <summary>A parameter of the query, or a cookie, that has a token.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtLocationName
{
    /// <summary>The name of the query parameter or cookie. This field is required.</summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";
}

/// <summary>The header in which the service gets the payload of a verified token.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtForwarding
{
    /// <summary>
    /// The HTTP header in which the service receives the base64-encoded payload. This field is required.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string HeaderName { get; init; } = "";

    /// <summary>Whether the base64 text is padded with <c>=</c>.</summary>
    public bool PadForwardPayloadHeader { get; init; }
}

/// <summary>The proxy's cache of verified tokens.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtCache
{
    /// <summary>How many verified tokens the cache holds.</summary>
    [JsonField(OmitEmpty = true)]
    public int Size { get; init; }
}
