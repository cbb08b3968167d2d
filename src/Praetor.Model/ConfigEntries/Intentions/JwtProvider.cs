using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>The entry <c>jwt-provider</c>: how proxies find and verify the JSON web tokens of one issuer.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtProvider : ConfigEntryRecord, IConfigEntryRecord<JwtProvider>
{
    private const int ClockSkewSecondsDefault = 30;

    public string Kind { get; init; } = ConfigEntryKinds.JwtProvider;

    public string Name { get; init; } = "";

    [FieldName("JSONWebKeySet")]
    [JsonField(OmitEmpty = true)]
    public JwtKeySet? JsonWebKeySet { get; init; }

    [JsonField(OmitEmpty = true)]
    public string Issuer { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Audiences { get; init; }

    /// <summary>Where a request has its token.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<JwtLocation>? Locations { get; init; }

    [JsonField(OmitEmpty = true)]
    public JwtForwarding? Forwarding { get; init; }

    /// <summary>The tolerance for the times in a token.</summary>
    [JsonField(OmitEmpty = true)]
    public int ClockSkewSeconds { get; init; }

    [JsonField(OmitEmpty = true)]
    public JwtCache? CacheConfig { get; init; }

    /// <inheritdoc/>
    public JwtProvider Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.JwtProvider,
            ClockSkewSeconds = ClockSkewSeconds == 0 ? ClockSkewSecondsDefault : ClockSkewSeconds,
        };

    /// <inheritdoc/>
    public string? Fault() => JwtProviderRules.FaultOf(this);
}

/// <summary>One place of a token in a request. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtLocation
{
    [JsonField(OmitEmpty = true)]
    public JwtHeader? Header { get; init; }

    [JsonField(OmitEmpty = true)]
    public JwtLocationName? QueryParam { get; init; }

    [JsonField(OmitEmpty = true)]
    public JwtLocationName? Cookie { get; init; }
}

/// <summary>A header that has a token.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtHeader
{
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    /// <summary>What stands before the token, such as <c>Bearer</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string ValuePrefix { get; init; } = "";

    /// <summary>Whether the service gets the header too.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Forward { get; init; }
}

/// <summary>A parameter of the query, or a cookie, that has a token.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtLocationName
{
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";
}

/// <summary>The header in which the service gets the payload of a verified token.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtForwarding
{
    [JsonField(OmitEmpty = true)]
    public string HeaderName { get; init; } = "";

    /// <summary>Whether the base64 has padding.</summary>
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
