using Praetor.Model.Catalog;

namespace Praetor.Model.Diagnosis;

/// <summary>
/// Every kind of finding, and the order of findings. The test <c>FindingKindRules</c> compares these kinds with the
/// alert rules and with docs/reference/findings.md. The web UI translates some of them (<c>ui/src/overview</c>).
/// </summary>
public static class FindingKinds
{
    // Agents and servers.
    public const string AgentDown = "agent-down";
    public const string AgentToken = "agent-token";
    public const string Backup = "backup";
    public const string BackupsPaused = "backups-paused";
    public const string Certificate = "certificate";
    public const string Clock = "clock";
    public const string Disk = "disk";
    public const string Memory = "memory";
    public const string NoLeader = "no-leader";
    public const string NoServer = "no-server";
    public const string NotExamined = "not-examined";
    public const string OlderAgents = "older-agents";
    public const string Open = "open";
    public const string Overload = "overload";
    public const string Partial = "partial";
    public const string Port = "port";
    public const string Quorum = "quorum";
    public const string RecoveryKey = "recovery-key";
    public const string Replication = "replication";
    public const string ServerBehind = "server-behind";
    public const string ServerDown = "server-down";
    public const string ServerTooOld = "server-too-old";
    public const string SplitBrain = "split-brain";
    public const string StateQuota = "state-quota";
    public const string VersionHeld = "version-held";
    public const string Versions = "versions";
    public const string TwoClusters = "two-clusters";
    public const string ServerFaulty = "server-faulty";
    public const string ZoneMajority = "zone-majority";

    // Services, nodes and calls.
    public const string CASigning = "ca-signing";
    public const string IntentionsFrozen = "intentions-frozen";
    public const string ProxyRejects = "proxy-rejects";
    public const string InvalidEntry = "invalid-entry";
    public const string ProxyCertificate = "proxy-certificate";
    public const string ProxyDisconnected = "proxy-disconnected";
    public const string ProxyNoListener = "proxy-no-listener";
    public const string GatewayDown = "gateway-down";
    public const string GatewayNoListener = "gateway-no-listener";
    public const string GatewayCertificate = "gateway-certificate";
    public const string GatewayHandshakes = "gateway-handshakes";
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
    public const string CallsSlow = "calls-slow";
    public const string ErrorsInvisible = "errors-invisible";
    public const string CallsUnknown = "calls-unknown";
    public const string ServiceDegraded = "service-degraded";
    public const string SidecarsDegraded = "sidecars-degraded";
    public const string CheckFlapping = "check-flapping";
    public const string NodeWarns = "node-warns";
    public const string Maintenance = "maintenance";
    public const string ProxyVersion = "proxy-version";

    // A cause comes before its symptoms, and an outage comes before a risk. The kinds that are not listed are risks.
    private static readonly string[] Order =
    [
        SplitBrain,
        TwoClusters,
        NoServer,
        NoLeader,
        ServerFaulty,
        Clock,
        CASigning,
        IntentionsFrozen,
        ProxyRejects,
        InvalidEntry,
        ProxyCertificate,
        ProxyNoListener,
        GatewayDown,
        GatewayNoListener,
        GatewayCertificate,
        GatewayHandshakes,
        Unsynced,
        ServiceLost,
        ServiceDown,
        SidecarsDown,
        CallsFail,
        CallsDenied,
        Dns,
        NodeDown,
        ProxyDisconnected,
        CallsNoRoute,
        CallsDegraded,
        CallsFailedLast,
        CallsSlow,
        ServerLost,
        ServiceDegraded,
        SidecarsDegraded,
        NodeWarns,
    ];

    /// <summary>
    /// Sorts findings by severity, and then by kind. Equal findings keep their order. The possible causes of failing
    /// calls are moved above those calls, even if they are less severe.
    /// </summary>
    public static List<Finding> Ranked(IEnumerable<Finding> findings)
    {
        List<Finding> sorted =
        [
            .. findings
                .OrderBy(static it => it.Severity != HealthStatus.Critical)
                .ThenBy(static it => it.Severity == Finding.Note)
                .ThenBy(static it => Array.IndexOf(Order, it.Kind) is >= 0 and var rank ? rank : Order.Length),
        ];
        return new FindingCauses(sorted).PutCausesFirst(sorted);
    }
}
