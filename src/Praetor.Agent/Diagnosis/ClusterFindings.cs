using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using static System.FormattableString;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Says what is wrong in a <see cref="ClusterStatus"/>, and what to do. Pure. docs/reference/findings.md lists the
/// kinds.
/// </summary>
internal static class ClusterFindings
{
    // NTP keeps clocks within milliseconds, so a larger offset means that NTP is not running. At an offset of a minute,
    // new leaf certificates are rejected.
    private static readonly TimeSpan ClockOffsetMax = TimeSpan.FromSeconds(2);

    // Four segments of the Raft log. A tenth of a large disk is still plenty, so the warning has a bound in bytes too.
    private const long DiskBytesCritical = 256L << 20;
    private const long DiskBytesPlenty = 10L << 30;

    // A full state stays just below its quota, because the write that would exceed the quota is rejected.
    private const double QuotaFullShare = 0.99;

    private const string QuotaRemedy =
        "Delete KV entries or services, give the servers more memory, or raise limits.state_max_size_mb";
    private const string MemoryRemedy = "Give the agent more memory, or stop the busiest clients";

    // More names would hide the other findings.
    private const int NamesMax = 8;

    /// <summary>Returns the findings, with the critical ones first.</summary>
    public static IReadOnlyList<Finding> Examine(ClusterStatus status, bool isOwnTokenUnknown = false)
    {
        var agents = status.Agents ?? [];
        List<Reported> reports = [.. from it in agents where it.Report is not null select new Reported(it, it.Report!)]; // Not null: filtered.
        var hasLeader = agents.Any(static it => it.Leader);

        // The only client agent with a report is the one that has called the servers.
        var isLockedOut =
            agents.Any(static it => it is { Server: true, Failure.Length: > 0 })
            && reports.Exists(static it =>
                !it.Agent.Server
                && it.Report.Certificates?.Any(static own => own.Status == HealthStatus.Critical) == true
            );
        IEnumerable<Finding?> all =
        [
            .. CheckSplitBrain(reports),
            isLockedOut ? ReportLockedOut(agents) : CheckQuorum(status, agents),
            .. agents.Where(it => it.Server && !isLockedOut).Select(it => CheckServer(it, hasLeader)),
            isOwnTokenUnknown ? ReportUnknownToken() : null,
            hasLeader ? CheckAgentTokens(reports) : null,
            .. CheckPorts(reports),
            .. reports.Select(CheckDisk),
            .. reports.Where(static it => it.Agent.Leader).Select(static it => CheckQuota(it.Report)),
            .. reports.SelectMany(CheckOverload),
            .. reports.SelectMany(CheckCertificates),
            .. CheckClocks(reports),
            CheckFailedClients(agents),
            CheckVersions(agents),
            CheckPausedBackups(reports) ?? CheckFailedBackup(reports) ?? CheckBackups(reports),
            CheckRecoveryKey(reports),
            .. CheckSettings(reports),
        ];
        return [.. all.OfType<Finding>().OrderBy(static it => it.Severity != HealthStatus.Critical)];
    }

    /// <summary>
    /// Adds the findings of <see cref="FindingSurvey"/> to those about the agents, and ranks them all.
    /// </summary>
    public static ClusterStatus With(ClusterStatus status, IReadOnlyList<Finding> surveyed, bool isOwnTokenUnknown)
    {
        var sizes = surveyed
            .Where(static it => it is { Kind: FindingKinds.ServerLost, Severity: not Finding.Note })
            .Select(static it => it.Total);
        status = status with { VotersExpected = sizes.Append(status.VotersExpected).Max() };

        // The kinds agent-down and server-down already name these nodes.
        var failed = (status.Agents ?? [])
            .Where(static it => it.Failure.Length > 0)
            .Select(static it => it.Node)
            .ToList();
        var others = surveyed.Where(it => it.Kind != FindingKinds.NodeDown || !failed.Contains(it.Node));

        // A client agent in maintenance mode was probably stopped on purpose, and has a note. A server counts for the quorum.
        var inMaintenance = surveyed
            .Where(static it => it.Kind == FindingKinds.Maintenance)
            .Select(static it => it.Node)
            .ToList();
        var expected = status with
        {
            Agents =
            [
                .. (status.Agents ?? []).Where(it =>
                    it.Server || it.Failure.Length == 0 || !inMaintenance.Contains(it.Node)
                ),
            ],
        };
        return status with { Findings = FindingKinds.Ranked(Examine(expected, isOwnTokenUnknown).Concat(others)) };
    }

    /// <summary>A green status must not rest on evidence that could not be read.</summary>
    public static Finding ReportUnexaminedServices(string error) =>
        Warning(
            FindingKinds.NotExamined,
            $"The services could not be examined: {error}",
            "Fix the other findings, and run the command again"
        );

    public static Finding ReportHiddenFindings(List<string> missing) =>
        new()
        {
            Severity = Finding.Note,
            Kind = FindingKinds.Partial,
            Problem =
                $"Problems may be hidden, because the ACL token lacks {string.Join(", ", missing)} for some names",
            Remedy = "To see all problems, use a token with the policy builtin/global-read-only",
        };

    /// <summary>
    /// These come first, because the remedies of the findings that accompany them would destroy one of the histories.
    /// </summary>
    private static IEnumerable<Finding> CheckSplitBrain(List<Reported> reports)
    {
        const string Remedy =
            "Do not restart or remove any server yet. Follow \"The cluster has two histories\" in docs/howto/recover-a-cluster.md";
        var contradictions =
            from it in reports
            let index = it.Report.ContradictedIndex
            where index > 0
            select Invariant(
                $"The cluster has two histories: {it.Agent.Node} and its leader have different Raft log entries at index {index}"
            );
        var copies =
            from copy in reports.SelectMany(static it => it.Report.CopiedServers ?? []).DistinctBy(static it => it.Node)
            select $"Two servers run as {copy.Node}, at {copy.Addresses}, so the cluster may have two histories";
        return contradictions
            .Concat(copies)
            .Select(static problem => Critical(FindingKinds.SplitBrain, problem, Remedy));
    }

    /// <summary>A server that rejects this agent's certificate is not down, and must not be removed.</summary>
    private static Finding ReportLockedOut(IReadOnlyList<AgentStatus> agents) =>
        Warning(
            FindingKinds.NotExamined,
            "This agent has an invalid certificate, and could not examine these servers: "
                + FormatNames(agents.Where(static it => it is { Server: true, Failure.Length: > 0 })),
            "Repair the certificate first, or run `praetor status` on a server"
        );

    private static Finding? CheckQuorum(ClusterStatus status, IReadOnlyList<AgentStatus> agents)
    {
        var responding = agents.Count(static it => it is { Voter: true, Failure: "", EntriesBehind: 0 });
        var quorum = status.Voters / 2 + 1;
        var count = Invariant(
            $"{responding} of {Math.Max(status.Voters, status.VotersExpected)} voting servers are healthy"
        );
        if (!agents.Any(static it => it is { Server: true, Failure: "" }))
        {
            return Critical(
                FindingKinds.NoServer,
                "This agent cannot reach any server",
                "Check that the servers are running. Then check this agent's retry_join setting and gossip key"
            );
        }

        if (status.Voters == 0)
        {
            return Critical(
                FindingKinds.NoLeader,
                "The servers have not formed a cluster yet",
                "Start and join the number of servers that bootstrap_expect specifies"
            );
        }

        if (!agents.Any(static it => it.Leader))
        {
            return Critical(
                FindingKinds.NoLeader,
                Invariant($"{status.Datacenter} has no leader: {count}, and {quorum} are needed"),
                responding < quorum
                    ? "Start the missing servers. If they are lost, follow docs/howto/recover-a-cluster.md"
                    : "An election takes a few seconds. If no leader is elected, fix the other findings and read the servers' logs"
            );
        }

        if (responding <= quorum)
        {
            return Warning(
                FindingKinds.Quorum,
                $"{count}: one more failure will cause an outage of {status.Datacenter}",
                "Start the missing servers, or add servers until there are three or five"
            );
        }

        if (responding < status.VotersExpected)
        {
            return Warning(FindingKinds.Quorum, count, "Start or replace the missing servers");
        }

        return null;
    }

    private static Finding? CheckServer(AgentStatus server, bool hasLeader)
    {
        // For example, autopilot has removed the Raft peer, and keeps the server's node until its sessions have expired.
        if (server is { Failure.Length: > 0, Voter: false } && hasLeader)
        {
            return Warning(
                FindingKinds.ServerDown,
                $"The server {server.Node} does not respond: {server.Failure}",
                "Start the server, or read its log. The server is not a voter, so the quorum does not depend on it"
            );
        }

        if (server.Failure.Length > 0)
        {
            // Only a leader can remove a Raft peer.
            var ifLost = hasLeader
                ? $"run: praetor operator raft remove-peer -address={server.Address}"
                : "follow docs/howto/recover-a-cluster.md";
            return Critical(
                FindingKinds.ServerDown,
                $"The server {server.Node} does not respond: {server.Failure}",
                $"Start the server, or read its log. If it is permanently lost, {ifLost}"
            );
        }

        if (server.EntriesBehind > 0)
        {
            return Warning(
                FindingKinds.ServerBehind,
                Invariant($"The server {server.Node} is {server.EntriesBehind} log entries behind the leader"),
                "A server that has just started catches up automatically. If it stays behind, check its disk and read its log"
            );
        }

        if (server.ReportError.Length > 0)
        {
            return Warning(
                FindingKinds.NotExamined,
                $"The server {server.Node} did not return a status report: {server.ReportError}",
                "Use an ACL token with operator:read. If the server runs an older version, upgrade it"
            );
        }

        return null;
    }

    private static Finding ReportUnknownToken() =>
        Critical(
            FindingKinds.AgentToken,
            "The servers do not recognize this agent's ACL token",
            "In a cluster from `praetor init`, run `praetor join -repair -` on this node with a new join token. "
                + "In other clusters, run: praetor acl set-agent-token agent TOKEN"
        );

    /// <summary>Without a leader, a server may not know a token that exists.</summary>
    private static Finding? CheckAgentTokens(List<Reported> reports)
    {
        var servers =
            from it in reports
            where it.Report.MissingSettings?.Contains(OwnReport.AgentTokenSetting) == true
            select it.Agent;
        return FormatNames(servers) is { Length: > 0 } names
            ? Warning(
                FindingKinds.AgentToken,
                $"Servers have no working agent token, and cannot update their own nodes in the catalog: {names}",
                "In a cluster from `praetor init`, run `praetor join -repair -` on one server at a time, with a join "
                    + "token from `praetor machine invite -server`. In other clusters, create an ACL token with the "
                    + "node identity of each server, and run on that server: praetor acl "
                    + "set-agent-token agent TOKEN. With Consul's Helm chart, run `helm upgrade` again instead"
            )
            : null;
    }

    private static IEnumerable<Finding> CheckPorts(List<Reported> reports) =>
        from it in reports
        from port in it.Report.ClosedPorts ?? []
        group it.Agent by port into closed
        select Warning(
            FindingKinds.Port,
            $"{closed.Key.Node} is not reachable at {closed.Key.Address} from {FormatNames(closed)}",
            "If the agent is running, open the port in the firewalls between these nodes. "
                + "UDP must pass in both directions, and the nodes need the same gossip key"
        );

    private static Finding? CheckDisk(Reported it)
    {
        const string Remedy = "Free some space, or enlarge the disk. The agent cannot save data when the disk is full";
        var (free, total) = (it.Report.DiskBytesFree, it.Report.DiskBytes);
        var problem = Invariant($"The data directory of {it.Agent.Node} has {free >> 20} of {total >> 20} MiB free");
        if (total == 0)
        {
            return null;
        }

        if (free < DiskBytesCritical)
        {
            return Critical(FindingKinds.Disk, problem, Remedy);
        }

        if (free < Math.Min(total / 10, DiskBytesPlenty))
        {
            return Warning(FindingKinds.Disk, problem, Remedy);
        }

        return null;
    }

    private static Finding? CheckQuota(AgentReport leader)
    {
        if (leader.StateQuotaBytes == 0)
        {
            return null;
        }

        var size = Invariant(
            $"The state takes {leader.StateBytes >> 20} MiB of its quota of {leader.StateQuotaBytes >> 20} MiB"
        );
        return ((double)leader.StateBytes / leader.StateQuotaBytes) switch
        {
            >= QuotaFullShare => Critical(
                FindingKinds.StateQuota,
                $"{size}, so writes that enlarge it fail",
                QuotaRemedy
            ),
            >= AgentReport.QuotaWarningShare => Warning(FindingKinds.StateQuota, size, QuotaRemedy),
            _ => null,
        };
    }

    private static IEnumerable<Finding> CheckOverload(Reported it)
    {
        if (it.Report.Overload is not { } overload)
        {
            yield break;
        }

        var clients = $"Its busiest clients are {string.Join("; ", overload.Clients ?? [])}";
        if (overload.MemoryPercent > 0)
        {
            yield return Warning(
                FindingKinds.Memory,
                Invariant($"{it.Agent.Node} uses {overload.MemoryPercent}% of its heap limit. {clients}"),
                MemoryRemedy
            );
        }

        foreach (var rejected in overload.Rejected ?? [])
        {
            var remedy = rejected.Reason switch
            {
                "size_limit" => "The error that the client receives names the limit. See docs/reference/limits.md",
                "proxy_size" =>
                    "The configuration of a proxy is too large. To find the proxy, send GET /v1/praetor/proxies to "
                        + "the agent that rejected the request. Then give the proxy fewer upstreams or routes",
                "state_quota" => QuotaRemedy,
                "queue_timeout" =>
                    "Give the agent more processors, stop the busiest clients, or raise limits.queue_timeout",
                _ => MemoryRemedy,
            };
            yield return Warning(
                FindingKinds.Overload,
                Invariant(
                    $"{it.Agent.Node} has recently rejected {rejected.Count} requests ({rejected.Reason}). {clients}"
                ),
                remedy
            );
        }
    }

    private static IEnumerable<Finding> CheckCertificates(Reported it) =>
        from end in it.Report.Certificates ?? []
        where end.Status != HealthStatus.Passing
        let name = $"The certificate {end.Subject} on {it.Agent.Node}"
        let renewal = end.Subject == OwnReport.IssuedSubject
            ? "Check the clock, and look in the agent's log for the reason why the certificate was not renewed"
            : null
        select end.Status == HealthStatus.Warning
            ? Warning(
                FindingKinds.Certificate,
                $"{name} expires at {end.NotAfter}",
                renewal ?? "Replace the certificate file. The agent reloads the file automatically"
            )
            : Critical(
                FindingKinds.Certificate,
                $"{name} has expired or is not yet valid (expiry time: {end.NotAfter})",
                renewal ?? "Replace the certificate file, or correct the clock"
            );

    /// <summary>Compares each clock with the median, because this agent's own clock may be wrong.</summary>
    private static IEnumerable<Finding> CheckClocks(List<Reported> reports)
    {
        var median = reports
            .Select(static it => it.Agent.ClockOffset.ToTimeSpan())
            .Order()
            .ElementAtOrDefault(reports.Count / 2);
        return from it in reports
            let offset = it.Agent.ClockOffset.ToTimeSpan() - median
            where offset.Duration() > ClockOffsetMax
            let side = offset > TimeSpan.Zero ? "ahead of" : "behind"
            select Warning(
                FindingKinds.Clock,
                Invariant($"The clock of {it.Agent.Node} is {offset.Duration().TotalSeconds:F0} s {side} the others"),
                "Synchronize the clock with NTP. The validity of certificates and ACL tokens depends on the clock"
            );
    }

    private static Finding? CheckFailedClients(IReadOnlyList<AgentStatus> agents) =>
        FormatNames(agents.Where(static it => !it.Server && it.Failure.Length > 0)) is { Length: > 0 } names
            ? Warning(
                FindingKinds.AgentDown,
                $"Client agents have failed: {names}",
                "Start these agents. If a node is permanently lost, run: praetor force-leave -prune NODE"
            )
            : null;

    private static Finding? CheckVersions(IReadOnlyList<AgentStatus> agents)
    {
        var versions = agents.Where(static it => it.Failure.Length == 0).ToLookup(static it => it.Version);
        var list = string.Join("; ", versions.Select(static it => $"{it.Key} on {FormatNames(it)}"));
        return versions.Count > 1
            ? Warning(
                FindingKinds.Versions,
                $"The agents run different versions: {list}",
                "Finish the upgrade: docs/howto/upgrade-a-cluster.md"
            )
            : null;
    }

    private static Finding? CheckFailedBackup(List<Reported> reports) =>
        reports.Find(static it => it.Report.BackupFailure.Length > 0) is { } leader
            ? Warning(
                FindingKinds.Backup,
                $"The last backup on {leader.Agent.Node} has failed: {leader.Report.BackupFailure}",
                "Repair the storage. The leader retries within five minutes. See docs/howto/take-backups.md"
            )
            : null;

    private static Finding? CheckPausedBackups(List<Reported> reports) =>
        reports.Any(static it => it.Report.BackupsPaused)
            ? Warning(
                FindingKinds.BackupsPaused,
                "Backups are paused",
                "Unless this cluster is a rehearsal of a recovery, run `praetor settings backups -resume`"
            )
            : null;

    private static Finding? CheckRecoveryKey(List<Reported> reports) =>
        reports.Any(static it => it.Report.RecoveryKeyUnusable)
            ? Warning(
                FindingKinds.RecoveryKey,
                "The recovery key was created for another server CA, so new backups cannot rebuild the cluster",
                "Create a new recovery key with `praetor settings recovery-key -replace`"
            )
            : null;

    private static Finding? CheckBackups(List<Reported> reports)
    {
        const string Remedy =
            "Look for the cause in the log of the leader or of the snapshot agent. See docs/howto/take-backups.md";
        var newest = reports
            .Where(static it => it.Report.BackupInterval.Nanoseconds > 0)
            .MaxBy(static it => (it.Report.LastBackup, it.Agent.Leader))
            ?.Report;

        // The age is an absolute value, because a date in the future would otherwise silence the warning.
        return newest is null ? null
            : newest.LastBackup.IsZero
                ? Warning(FindingKinds.Backup, "Backups are configured, but none has succeeded", Remedy)
            : (newest.Ended.ToDateTimeOffset() - newest.LastBackup.ToDateTimeOffset()).Duration()
            > 2 * newest.BackupInterval.ToTimeSpan()
                ? Warning(
                    FindingKinds.Backup,
                    $"The last backup is from {newest.LastBackup}, but the backup interval is {newest.BackupInterval}",
                    Remedy
                )
            : null;
    }

    private static IEnumerable<Finding> CheckSettings(List<Reported> reports) =>
        from it in reports
        from setting in it.Report.MissingSettings ?? []
        where setting != OwnReport.AgentTokenSetting
        group it.Agent by setting into open
        select Warning(
            FindingKinds.Open,
            $"{OpenSettings.RiskWithout(open.Key)}: {FormatNames(open)}",
            $"Set {open.Key}. See docs/howto/prepare-for-production.md"
        );

    private static string FormatNames(IEnumerable<AgentStatus> agents) =>
        FormatList([.. agents.Select(static it => it.Node)]);

    public static string FormatList(List<string> names) =>
        string.Join(", ", names.Take(NamesMax))
        + (names.Count > NamesMax ? Invariant($" and {names.Count - NamesMax} more") : "");

    private static Finding Critical(string kind, string problem, string remedy) =>
        new()
        {
            Severity = HealthStatus.Critical,
            Kind = kind,
            Problem = problem,
            Remedy = remedy,
        };

    private static Finding Warning(string kind, string problem, string remedy) =>
        Critical(kind, problem, remedy) with
        {
            Severity = HealthStatus.Warning,
        };

    private sealed record Reported(AgentStatus Agent, AgentReport Report);
}
