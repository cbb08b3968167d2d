using Praetor.Model.Catalog;

namespace Praetor.Model.Diagnosis;

/// <summary>
/// The kinds of findings about services, nodes and calls, and the order of all findings. The web UI translates these
/// kinds (<c>ui/src/overview</c>), and docs/howto/check-a-cluster.md explains them.
/// </summary>
public static class FindingKinds
{
    public const string TwoClusters = "two-clusters";
    public const string ServerFaulty = "server-faulty";
    public const string CASigning = "ca-signing";
    public const string ProxyRejects = "proxy-rejects";
    public const string ProxyCertificate = "proxy-certificate";
    public const string ProxyDisconnected = "proxy-disconnected";
    public const string GatewayDown = "gateway-down";
    public const string GatewayNoListener = "gateway-no-listener";
    public const string GatewayCertificate = "gateway-certificate";
    public const string ServiceLost = "service-lost";
    public const string ServiceDown = "service-down";
    public const string SidecarsDown = "sidecars-down";
    public const string CallsFail = "calls-fail";
    public const string CallsDenied = "calls-denied";
    public const string CallsNoRoute = "calls-no-route";
    public const string Unsynced = "unsynced";
    public const string Dns = "dns";
    public const string NodeDown = "node-down";
    public const string NodeLeft = "node-left";
    public const string ServerLost = "server-lost";
    public const string CallsDegraded = "calls-degraded";
    public const string CallsFailedLast = "calls-failed-last";
    public const string CallsUnknown = "calls-unknown";
    public const string ServiceDegraded = "service-degraded";
    public const string SidecarsDegraded = "sidecars-degraded";
    public const string NodeWarns = "node-warns";
    public const string Maintenance = "maintenance";
    public const string ProxyVersion = "proxy-version";

    // A cause comes before its symptoms, and an outage comes before a risk. The kinds that are not listed are risks.
    private static readonly string[] Order =
    [
        "split-brain",
        TwoClusters,
        "no-server",
        "no-leader",
        ServerFaulty,
        "clock",
        CASigning,
        ProxyRejects,
        ProxyCertificate,
        GatewayDown,
        GatewayNoListener,
        GatewayCertificate,
        ServiceLost,
        ServiceDown,
        SidecarsDown,
        CallsFail,
        CallsDenied,
        Unsynced,
        Dns,
        NodeDown,
        ProxyDisconnected,
        CallsNoRoute,
        CallsDegraded,
        CallsFailedLast,
        ServerLost,
        ServiceDegraded,
        SidecarsDegraded,
        NodeWarns,
    ];

    /// <summary>Sorts findings by severity, and then by kind. Equal findings keep their order.</summary>
    public static List<Finding> Ranked(IEnumerable<Finding> findings) =>
        [
            .. findings
                .OrderBy(static it => it.Severity != HealthStatus.Critical)
                .ThenBy(static it => it.Severity == Finding.Note)
                .ThenBy(static it => Array.IndexOf(Order, it.Kind) is >= 0 and var rank ? rank : Order.Length),
        ];
}
