using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>
/// What the built-in proxies have observed between two services. Rates are requests and new TCP connections per second.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record EdgeTraffic
{
    [JsonField(Ignore = true)]
    public string Source { get; init; } = "";

    /// <inheritdoc cref="CallTotal.Destination"/>
    [JsonField(Ignore = true)]
    public string Destination { get; init; } = "";

    /// <summary>
    /// The outcome of these calls if it is <see cref="Proxies.CallOutcomes.IsUnrouted">unrouted</see>, and otherwise
    /// empty. No other edge includes such calls.
    /// </summary>
    [JsonField(Ignore = true)]
    public string Unrouted { get; init; } = "";

    /// <summary>
    /// Whether all current calls are TCP connections that only the source has counted. The source sees only that the
    /// next proxy accepts a connection, and not whether that proxy denies it or reaches the application.
    /// </summary>
    [JsonField(Ignore = true)]
    public bool IsUnconfirmed { get; init; }

    /// <summary>The time of the most recent call.</summary>
    [JsonField(Ignore = true)]
    public GoTime LastCall { get; init; } = GoTime.Zero;

    /// <summary>The number of calls per second, including failed and denied calls.</summary>
    public double Rate { get; init; }

    /// <summary>The number of calls per second that failed, timed out or were abandoned by their clients.</summary>
    public double FailedRate { get; init; }

    /// <summary>The number of calls per second that the destination denied.</summary>
    public double DeniedRate { get; init; }

    /// <summary>
    /// The last error of a proxy for these calls, if there was one in the last two minutes. Reading the error needs
    /// <c>agent:read</c> and <c>node:read</c> on the proxy's node.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string LastError { get; init; } = "";

    /// <summary>Whether a proxy has had an error in the last two minutes, and no call has succeeded since.</summary>
    [JsonField(OmitEmpty = true)]
    public bool LastCallFailed { get; init; }

    /// <summary>The mean time to an HTTP response in milliseconds, or 0 if there were no HTTP requests.</summary>
    public double MeanMilliseconds { get; init; }

    /// <inheritdoc cref="Proxies.CallCount.RecentRequests"/>
    [JsonField(Ignore = true)]
    public double RecentRequests { get; init; }

    /// <inheritdoc cref="Proxies.CallCount.RecentSlowRequests"/>
    [JsonField(Ignore = true)]
    public double RecentSlowRequests { get; init; }

    /// <summary>Whether the last calls that have passed are TCP connections, in which no proxy sees a status.</summary>
    [JsonField(Ignore = true)]
    public bool HasOnlyConnections { get; init; }

    /// <summary>The calls that the destination's proxies have allowed, or null if there were none.</summary>
    public IntentionHits? Allowed { get; init; }

    /// <summary>The calls that the destination's proxies have denied, or null if there were none.</summary>
    public IntentionHits? Denied { get; init; }

    /// <summary>
    /// The subsets to which the source's proxies routed the calls before any failover, sorted by name.
    /// </summary>
    public IReadOnlyList<SubsetRate>? Subsets { get; init; }
}

/// <summary>The calls with one decision, since the proxies started.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record IntentionHits
{
    /// <summary>The number of calls since the running proxies started.</summary>
    public long Count { get; init; }

    /// <summary>The time of the most recent call.</summary>
    public GoTime Last { get; init; } = GoTime.Zero;
}

/// <summary>The calls per second to one subset of a service.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record SubsetRate
{
    /// <summary>The name of the subset. An empty name means the whole service.</summary>
    public string Name { get; init; } = "";

    /// <summary>The number of calls per second.</summary>
    public double Rate { get; init; }

    /// <inheritdoc cref="EdgeTraffic.FailedRate"/>
    public double FailedRate { get; init; }
}

/// <summary>The reply of <c>Praetor.ListTraffic</c>.</summary>
[WireRecord]
public sealed partial record ReportedTraffic : QueryMeta
{
    public IReadOnlyList<EdgeTraffic>? Edges { get; init; }
}
