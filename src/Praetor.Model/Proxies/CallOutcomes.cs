using System.Collections.Immutable;

namespace Praetor.Model.Proxies;

/// <summary>
/// The ways in which a request or a TCP connection can end. docs/reference/alerts.md defines them for users.
/// </summary>
public static class CallOutcomes
{
    public const string Passed = "passed";

    /// <summary>The status is 500 or higher, or the proxy has had an error that no other outcome describes.</summary>
    public const string Failed = "failed";
    public const string Denied = "denied";
    public const string NoRoute = "no-route";
    public const string Timeout = "timeout";

    /// <summary>The client waited for a response, and gave up.</summary>
    public const string Abandoned = "abandoned";

    /// <summary>The client left at once, or left a long poll. That shows neither a success nor a failure.</summary>
    public const string Cancelled = "cancelled";

    /// <summary>A client of a gateway has begun a TLS handshake, and one side has rejected the other.</summary>
    public const string HandshakeFailed = "handshake-failed";

    /// <summary>Servers exchange counts in this order, so add a new outcome at the end.</summary>
    public static readonly ImmutableArray<string> All =
    [
        Passed,
        Failed,
        Denied,
        NoRoute,
        Timeout,
        Abandoned,
        Cancelled,
        HandshakeFailed,
    ];

    /// <summary>
    /// Whether a call with this outcome has ended before the proxy chose a destination. Scanners cause such calls, so
    /// they never count as failures of a service.
    /// </summary>
    public static bool IsUnrouted(string outcome) => outcome is NoRoute or HandshakeFailed;
}
