using System.Collections.Immutable;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>
/// Counts the requests and TCP connections with one outcome between a proxy's own service and one other service. The
/// proxy cannot name its own service here.
/// </summary>
[WireRecord]
public sealed partial record CallCount
{
    /// <summary>Enough for the service, the address and the error of a connection.</summary>
    public const int ErrorLengthMax = 200;

    /// <summary>
    /// A response that takes longer is slow, unless the timeout of its route has been raised. It is the default
    /// threshold of the alert rules too.
    /// </summary>
    public static readonly TimeSpan SlowTimeMin = TimeSpan.FromSeconds(1);

    // Low enough that the sum of all counts that a leader can hold does not overflow.
    private const long NumberMax = 1L << 42;

    /// <summary>
    /// The upper bounds of <see cref="Buckets"/>. They are a part of the wire format. The alert rules treat a response
    /// above the last finite bound as a long poll.
    /// </summary>
    public static readonly ImmutableArray<double> BucketSeconds =
    [
        0.005,
        0.025,
        0.1,
        0.25,
        0.5,
        1,
        2.5,
        5,
        10,
        20,
        double.PositiveInfinity,
    ];

    public bool IsInbound { get; init; }

    /// <summary>
    /// The source of inbound calls, or the destination of outbound calls. It is empty for outbound calls that have no
    /// route, or whose destination is not a service, such as the mesh gateways of another datacenter.
    /// </summary>
    public string Service { get; init; } = "";

    /// <summary>The destination's subset for outbound calls, and otherwise empty.</summary>
    public string Subset { get; init; } = "";

    /// <summary>The destination of the inbound calls of a terminating gateway, and otherwise empty.</summary>
    [WireField(OmitEmpty = true)]
    public string LinkedService { get; init; } = "";

    /// <summary>
    /// <c>passed</c>, <c>failed</c>, <c>denied</c> or <c>cancelled</c>. The other <see cref="CallOutcomes"/> are
    /// kinds of <c>failed</c>, and are in <see cref="Failure"/>.
    /// </summary>
    public string Outcome { get; init; } = "";

    /// <summary>The more exact outcome of failed calls; empty if there is none.</summary>
    [WireField(OmitEmpty = true)]
    public string Failure { get; init; } = "";

    /// <summary>
    /// When the proxy first reported this counter, in milliseconds since 1970 by the proxy's clock. A counter that
    /// starts again from zero has another value.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public long SinceMilliseconds { get; init; }

    public long Total { get; init; }

    /// <summary>
    /// For HTTP requests that have passed, the totals by the time to the response. Each request is in one of
    /// <see cref="BucketSeconds"/>. Null for all other calls.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public IReadOnlyList<long>? Buckets { get; init; }

    /// <summary>
    /// Like <see cref="Buckets"/>, but on the finer <see cref="LatencyScale"/>, and without the requests that the
    /// destination has rejected. Empty buckets at the end are omitted.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public IReadOnlyList<long>? SuccessBuckets { get; init; }

    /// <summary>The sum of the times in <see cref="Buckets"/>.</summary>
    [WireField(OmitEmpty = true)]
    public long TotalMicroseconds { get; init; }

    /// <summary>Calls per second, in the proxy's last interval.</summary>
    public double Rate { get; init; }

    /// <summary>The mean time to the response of the HTTP requests in the last interval, or 0 for none.</summary>
    public double Milliseconds { get; init; }

    /// <summary>
    /// About how many HTTP requests have passed or timed out in the last 30 seconds. One interval has too few requests
    /// for a percentile.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public double RecentRequests { get; init; }

    /// <summary>How many of <see cref="RecentRequests"/> were <see cref="SlowTimeMin">slow</see>.</summary>
    [WireField(OmitEmpty = true)]
    public double RecentSlowRequests { get; init; }

    /// <summary>The end of the last interval with a call, in seconds since 1970 by the proxy's clock.</summary>
    public long LastSeconds { get; init; }

    /// <summary>The proxy's last cause for failed calls; empty if the application has failed.</summary>
    [WireField(OmitEmpty = true)]
    public string LastError { get; init; } = "";

    /// <summary>Returns one of <see cref="CallOutcomes"/>, unless the proxy is newer or malicious.</summary>
    public string GetExactOutcome() => Failure.Length > 0 ? Failure : Outcome;

    /// <summary>Whether the fields are within their limits. Only an outbound count may lack a service.</summary>
    public bool IsValid() =>
        this is { Service: not "*", Total: > 0 and <= NumberMax, Rate: >= 0 and <= NumberMax, LastSeconds: >= 0 }
        && this is { Milliseconds: >= 0 and <= NumberMax, SinceMilliseconds: >= 0, TotalMicroseconds: >= 0 }
        && this is { RecentRequests: >= 0 and <= NumberMax, RecentSlowRequests: >= 0 and <= NumberMax }
        && (Service.Length > 0 || !IsInbound)
        && (Buckets is null || (Buckets.Count == BucketSeconds.Length && Buckets.All(it => it >= 0 && it <= NumberMax)))
        && SuccessBuckets is null or { Count: <= LatencyScale.BucketCount }
        && (SuccessBuckets ?? []).All(it => it >= 0 && it <= NumberMax)
        && Service.Length + Subset.Length + LinkedService.Length <= ProxyTraffic.NamesLengthMax
        && LastError.Length <= ErrorLengthMax;

    /// <inheritdoc cref="ProxyStatus.Size"/>
    public long Size() =>
        (Service.Length + Subset.Length + LinkedService.Length)
        + (Outcome.Length + Failure.Length + LastError.Length)
        + 4L * ((Buckets?.Count ?? 0) + (SuccessBuckets?.Count ?? 0))
        + 96;
}
