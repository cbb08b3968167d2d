using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>Where a route sends a request, and how the proxy changes and retries the request.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceRouteDestination
{
    /// <summary>
    /// The timeout for a whole HTTP request, including its retries. The default is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration RequestTimeout { get; init; }

    /// <summary>
    /// How long an HTTP request may go without sending or receiving data. The default is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration IdleTimeout { get; init; }

    /// <summary>The service that receives the requests. The default is the config entry's own service.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>
    /// The subset that receives the requests. The service's <c>service-resolver</c> must define the subset. The default
    /// is the resolver's <c>DefaultSubset</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>
    /// The text that replaces the matched part of the path. The route must match by <c>PathExact</c> or
    /// <c>PathPrefix</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string PrefixRewrite { get; init; } = "";

    /// <summary>How many times the proxy retries a request that meets a retry condition.</summary>
    [JsonField(OmitEmpty = true)]
    public uint NumRetries { get; init; }

    /// <summary>Whether the proxy retries a request if it cannot connect.</summary>
    [JsonField(OmitEmpty = true)]
    public bool RetryOnConnectFailure { get; init; }

    /// <summary>
    /// The conditions that cause a retry. The values are <c>5xx</c>, <c>gateway-error</c>, <c>reset</c>,
    /// <c>connect-failure</c>, <c>envoy-ratelimited</c>, <c>retriable-4xx</c>, <c>refused-stream</c>, <c>cancelled</c>,
    /// <c>deadline-exceeded</c>, <c>internal</c>, <c>resource-exhausted</c> and <c>unavailable</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? RetryOn { get; init; }

    /// <summary>The HTTP status codes that cause a retry.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<uint>? RetryOnStatusCodes { get; init; }

    /// <summary>Changes to the HTTP headers of requests.</summary>
    [JsonField(OmitEmpty = true)]
    public HeaderChanges? RequestHeaders { get; init; }

    /// <summary>Changes to the HTTP headers of responses.</summary>
    [JsonField(OmitEmpty = true)]
    public HeaderChanges? ResponseHeaders { get; init; }
}
