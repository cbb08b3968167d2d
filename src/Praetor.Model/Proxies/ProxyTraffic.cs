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
    private const int TextLengthMax = CountsMax * 768;

    public IReadOnlyList<CallCount>? Counts { get; init; }

    /// <summary>Why the proxy cannot open one of its ports; empty if it can open all of them.</summary>
    [WireField(OmitEmpty = true)]
    public string ListenError { get; init; } = "";

    /// <summary>The first to expire of the certificates that the proxy has read from files; null for none.</summary>
    [WireField(OmitEmpty = true)]
    public GatewayCertificate? Certificate { get; init; }

    /// <summary>False in the reports of Praetor 1.0, whose <see cref="OpenInbound"/> is always 0.</summary>
    [WireField(OmitEmpty = true)]
    public bool CountsOpen { get; init; }

    /// <summary>How many inbound HTTP requests and inbound TCP connections are open.</summary>
    [WireField(OmitEmpty = true)]
    public int OpenInbound { get; init; }

    /// <summary>Null if the text is malformed or exceeds a limit.</summary>
    public static ProxyTraffic? FromText(string text)
    {
        try
        {
            return
                text.Length <= TextLengthMax
                && WireRecords.Decode<ProxyTraffic>(Convert.FromBase64String(text))
                    is {
                        Counts.Count: <= CountsMax,
                        ListenError.Length: <= CallCount.ErrorLengthMax,
                        OpenInbound: >= 0
                    } traffic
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
