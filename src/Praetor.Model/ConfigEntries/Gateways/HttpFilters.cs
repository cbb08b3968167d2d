using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Intentions;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>How a gateway changes a request.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpFilters
{
    public IReadOnlyList<HttpHeaderFilter>? Headers { get; init; }

    [FieldName("URLRewrite")]
    public UrlRewrite? UrlRewrite { get; init; }

    /// <summary>From Consul 1.17, as the two fields below.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public RetryFilter? RetryFilter { get; init; }

    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public TimeoutFilter? TimeoutFilter { get; init; }

    /// <summary>Replaces the <see cref="ApiGatewayListener.Default"/> of the listener.</summary>
    [FieldName("JWT")]
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public JwtRequirement? Jwt { get; init; }
}

/// <summary>How a gateway changes a response.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpResponseFilters
{
    public IReadOnlyList<HttpHeaderFilter>? Headers { get; init; }
}

/// <summary>When a gateway repeats a request. The fields mean the same as in the route of a <c>service-router</c>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RetryFilter
{
    public uint NumRetries { get; init; }

    public IReadOnlyList<string>? RetryOn { get; init; }

    public IReadOnlyList<uint>? RetryOnStatusCodes { get; init; }

    public bool RetryOnConnectFailure { get; init; }
}

/// <summary>How long a gateway waits for an answer; 0 for the proxy's default. Nanoseconds in JSON.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record TimeoutFilter
{
    public GoDuration RequestTimeout { get; init; }

    public GoDuration IdleTimeout { get; init; }
}

/// <summary>The fields of <see cref="HeaderChanges"/>, in the JSON form that routes have.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpHeaderFilter
{
    public IReadOnlyDictionary<string, string>? Add { get; init; }

    public IReadOnlyList<string>? Remove { get; init; }

    public IReadOnlyDictionary<string, string>? Set { get; init; }
}

/// <summary>Replaces the part of the path that matched.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record UrlRewrite
{
    public string Path { get; init; } = "";
}
