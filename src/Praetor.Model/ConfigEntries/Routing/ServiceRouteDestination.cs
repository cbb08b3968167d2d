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
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration RequestTimeout { get; init; }

    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration IdleTimeout { get; init; }

    /// <summary>Empty for the entry's own service.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string ServiceSubset { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Namespace { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Partition { get; init; } = "";

    /// <summary>Replaces the exact path or the prefix that matched.</summary>
    [JsonField(OmitEmpty = true)]
    public string PrefixRewrite { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public uint NumRetries { get; init; }

    [JsonField(OmitEmpty = true)]
    public bool RetryOnConnectFailure { get; init; }

    /// <summary>Envoy's retry conditions, such as <c>5xx</c> or <c>reset</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? RetryOn { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<uint>? RetryOnStatusCodes { get; init; }

    [JsonField(OmitEmpty = true)]
    public HeaderChanges? RequestHeaders { get; init; }

    [JsonField(OmitEmpty = true)]
    public HeaderChanges? ResponseHeaders { get; init; }
}
