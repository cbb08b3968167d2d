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
    /// <summary>Changes to the request's HTTP headers.</summary>
    public IReadOnlyList<HttpHeaderFilter>? Headers { get; init; }

    /// <summary>Changes the request's path before the gateway forwards the request.</summary>
    [FieldName("URLRewrite")]
    public UrlRewrite? UrlRewrite { get; init; }

    /// <summary>Defines when the gateway retries a failed request.</summary>
    /// <remarks>Consul added this field in version 1.17.</remarks>
    [WireField(OmitEmpty = true)]
    public RetryFilter? RetryFilter { get; init; }

    /// <summary>Defines how long the gateway waits for the service.</summary>
    [WireField(OmitEmpty = true)]
    public TimeoutFilter? TimeoutFilter { get; init; }

    /// <summary>
    /// Requires a valid JSON Web Token (JWT). This requirement replaces the listener's <c>Default</c> policy.
    /// </summary>
    [FieldName("JWT")]
    [WireField(OmitEmpty = true)]
    public JwtRequirement? Jwt { get; init; }
}

/// <summary>How a gateway changes a response.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpResponseFilters
{
    /// <summary>Changes to the response's HTTP headers.</summary>
    public IReadOnlyList<HttpHeaderFilter>? Headers { get; init; }
}

/// <summary>
/// When a gateway retries a request. The fields mean the same as in the route of a <c>service-router</c>.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RetryFilter
{
    /// <inheritdoc cref="Routing.ServiceRouteDestination.NumRetries"/>
    public uint NumRetries { get; init; }

    /// <inheritdoc cref="Routing.ServiceRouteDestination.RetryOn"/>
    public IReadOnlyList<string>? RetryOn { get; init; }

    /// <inheritdoc cref="Routing.ServiceRouteDestination.RetryOnStatusCodes"/>
    public IReadOnlyList<uint>? RetryOnStatusCodes { get; init; }

    /// <inheritdoc cref="Routing.ServiceRouteDestination.RetryOnConnectFailure"/>
    public bool RetryOnConnectFailure { get; init; }
}

/// <summary>
/// How long a gateway waits for a response, or 0 for the proxy's default. The JSON values are nanoseconds.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record TimeoutFilter
{
    /// <inheritdoc cref="Routing.ServiceRouteDestination.RequestTimeout"/>
    public GoDuration RequestTimeout { get; init; }

    /// <inheritdoc cref="Routing.ServiceRouteDestination.IdleTimeout"/>
    public GoDuration IdleTimeout { get; init; }
}

/// <summary>The fields of <see cref="HeaderChanges"/>, in the JSON form that routes have.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HttpHeaderFilter
{
    /// <inheritdoc cref="HeaderChanges.Add"/>
    public IReadOnlyDictionary<string, string>? Add { get; init; }

    /// <inheritdoc cref="HeaderChanges.Remove"/>
    public IReadOnlyList<string>? Remove { get; init; }

    /// <inheritdoc cref="HeaderChanges.Set"/>
    public IReadOnlyDictionary<string, string>? Set { get; init; }
}

/// <summary>Replaces the part of the path that matched.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record UrlRewrite
{
    /// <summary>The text that replaces the matched part of the path.</summary>
    public string Path { get; init; } = "";
}
