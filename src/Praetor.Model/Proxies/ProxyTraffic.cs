using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>
/// What a built-in proxy has counted since it started. The proxy sends it on its xDS stream, as a request of
/// <see cref="TypeUrl"/> whose node has the text in its metadata, under the same name.
/// </summary>
[WireRecord]
public sealed partial record ProxyTraffic
{
    public const string TypeUrl = "praetor.ProxyTraffic";

    /// <summary>
    /// The identifier in the xDS responses of an agent that accepts traffic reports. Proxies send no reports to
    /// Consul's agents.
    /// </summary>
    public const string ControlPlane = "praetor";

    /// <summary>Enough for several hundred callers and upstreams of one service.</summary>
    public const int CountsMax = 512;

    /// <summary>
    /// Limits the combined length of a count's service and subset names. It is twice what DNS allows.
    /// </summary>
    public const int NamesLengthMax = 256;

    // Enough for the maximum number of counts with the longest ASCII names.
    private const int TextLengthMax = CountsMax * 512;

    public IReadOnlyList<CallCount>? Counts { get; init; }

    /// <summary>Why the proxy cannot open one of its ports; empty if it can open all of them.</summary>
    [WireField(OmitEmpty = true)]
    public string ListenError { get; init; } = "";

    /// <summary>The first to expire of the certificates that the proxy has read from files; null for none.</summary>
    [WireField(OmitEmpty = true)]
    public GatewayCertificate? Certificate { get; init; }

    /// <summary>Null if the text is malformed or exceeds a limit.</summary>
    public static ProxyTraffic? FromText(string text)
    {
        try
        {
            return
                text.Length <= TextLengthMax
                && WireRecords.Decode<ProxyTraffic>(Convert.FromBase64String(text))
                    is { Counts.Count: <= CountsMax, ListenError.Length: <= CallCount.ErrorLengthMax } traffic
                && traffic.Certificate is null or { Name.Length: <= NamesLengthMax }
                ? traffic
                : null;
        }
        catch (Exception malformed) when (malformed is FormatException or WireFormatException)
        {
            return null;
        }
    }

    public string ToText() => Convert.ToBase64String(WireRecords.Encode(this));
}

/// <summary>
/// Counts the requests and TCP connections with one outcome between a proxy's own service and one other service. The
/// proxy cannot name its own service here.
/// </summary>
[WireRecord]
public sealed partial record CallCount
{
    public const string Passed = "passed";
    public const string Failed = "failed";
    public const string Denied = "denied";

    /// <summary>The client left before the response began, which shows neither a success nor a failure.</summary>
    public const string Cancelled = "cancelled";

    /// <summary>Enough for the service, the address and the error of a connection.</summary>
    public const int ErrorLengthMax = 200;

    // Low enough that the sum of all counts that a leader can hold does not overflow.
    private const long NumberMax = 1L << 42;

    public bool IsInbound { get; init; }

    /// <summary>The source of inbound calls, or the destination of outbound calls.</summary>
    public string Service { get; init; } = "";

    /// <summary>The destination's subset for outbound calls, and otherwise empty.</summary>
    public string Subset { get; init; } = "";

    /// <summary>One of the constants above.</summary>
    public string Outcome { get; init; } = "";

    public long Total { get; init; }

    /// <summary>Calls per second, in the proxy's last interval.</summary>
    public double Rate { get; init; }

    /// <summary>The mean duration of the HTTP requests in the last interval, or 0 if there were none.</summary>
    public double Milliseconds { get; init; }

    /// <summary>The end of the last interval with a call, in seconds since 1970 by the proxy's clock.</summary>
    public long LastSeconds { get; init; }

    /// <summary>
    /// The last cause that the proxy has logged for failed calls; empty if the application has failed.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public string LastError { get; init; } = "";

    public bool IsValid() =>
        this
            is { Service: not ("" or "*"), Total: > 0 and <= NumberMax, Rate: >= 0 and <= NumberMax, LastSeconds: >= 0 }
        && Milliseconds is >= 0 and <= NumberMax
        && Service.Length + Subset.Length <= ProxyTraffic.NamesLengthMax
        && LastError.Length <= ErrorLengthMax;

    /// <inheritdoc cref="ProxyStatus.Size"/>
    public long Size() => Service.Length + Subset.Length + Outcome.Length + LastError.Length + 96L;
}
