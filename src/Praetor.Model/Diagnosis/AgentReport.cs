using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Diagnosis;

/// <summary>Asks a server about itself (<c>Praetor.AgentReport</c>).</summary>
[WireRecord]
public sealed partial record AgentReportRequest : QueryOptions, IServerRequest
{
    /// <summary>Left empty, so that the receiving server handles the request itself.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The requesting member. The server probes its ports as well as the ports of the other servers.</summary>
    public string Node { get; init; } = "";
}

/// <summary>What only an agent itself can find out about its host, its settings and its network.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record AgentReport
{
    /// <summary>The log and the status warn when the state takes this share of its quota.</summary>
    public const double QuotaWarningShare = 0.8;

    /// <summary>The time at which the agent started the report, by the agent's own clock.</summary>
    public GoTime Began { get; init; }

    /// <summary>The time at which the agent had tested all ports, by the agent's own clock.</summary>
    public GoTime Ended { get; init; }

    /// <summary>
    /// The size of the data directory's file system, without the space that is reserved for root. The value is 0
    /// without a data directory.
    /// </summary>
    public long DiskBytes { get; init; }

    /// <summary>The free space on the data directory's file system. The value is 0 without a data directory.</summary>
    public long DiskBytesFree { get; init; }

    /// <summary>The certificate that expires first in each of the agent's certificate chains.</summary>
    public IReadOnlyList<CertificateExpiry>? Certificates { get; init; }

    /// <summary>The security settings that are missing from the agent's configuration.</summary>
    public IReadOnlyList<string>? MissingSettings { get; init; }

    /// <summary>The ports of other members that the agent could not reach.</summary>
    public IReadOnlyList<ClosedPort>? ClosedPorts { get; init; }

    /// <summary>
    /// The start time of the last successful backup that this server knows of. The year 1 means that there is no
    /// backup.
    /// </summary>
    public GoTime LastBackup { get; init; }

    /// <summary>Whether this server has a backup plan that is paused.</summary>
    public bool BackupsPaused { get; init; }

    /// <summary>Whether backups leave the host unencrypted, although no operator has accepted that.</summary>
    [JsonField(Ignore = true)]
    [WireField(OmitEmpty = true)]
    public bool BackupsUnencrypted { get; init; }

    /// <summary>Whether the cluster's recovery key was created for another CA than that of this server.</summary>
    public bool RecoveryKeyUnusable { get; init; }

    /// <summary>The time between scheduled backups, or zero if no backups are scheduled.</summary>
    public GoDuration BackupInterval { get; init; }

    /// <summary>Why the leader's last backup has failed. HTTP clients get this text in a finding.</summary>
    [JsonField(Ignore = true)]
    public string BackupFailure { get; init; } = "";

    /// <summary>The servers that are running at two addresses at once.</summary>
    public IReadOnlyList<CopiedServer>? CopiedServers { get; init; }

    /// <summary>
    /// The index of a committed Raft log entry on this server that differs from the leader's log, or 0 if there is no
    /// such entry.
    /// </summary>
    public ulong ContradictedIndex { get; init; }

    /// <summary>The estimated memory of the replicated state, in bytes; 0 for a client agent.</summary>
    public long StateBytes { get; init; }

    /// <summary>
    /// The quota of the state, in bytes; 0 if the quota is switched off. The leader's quota is in effect.
    /// </summary>
    public long StateQuotaBytes { get; init; }

    /// <summary>Null unless the agent is under memory pressure or has recently rejected requests.</summary>
    public OverloadReport? Overload { get; init; }
}

/// <summary>When a certificate expires, according to the clock of the agent that uses it.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record CertificateExpiry
{
    /// <summary>The subject name of the certificate.</summary>
    public string Subject { get; init; } = "";

    /// <summary>The time at which the certificate expires.</summary>
    public GoTime NotAfter { get; init; }

    /// <summary>
    /// The status is <c>warning</c> if the certificate expires soon, <c>critical</c> if it has expired or is not yet
    /// valid, and otherwise <c>passing</c>.
    /// </summary>
    public string Status { get; init; } = "";
}

/// <summary>The name of a server that two running agents use.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record CopiedServer
{
    /// <summary>The node name that two running agents use.</summary>
    public string Node { get; init; } = "";

    /// <summary>The gossip addresses of both agents, sorted, such as <c>10.0.0.2:8301 and 10.0.0.4:8301</c>.</summary>
    public string Addresses { get; init; } = "";
}

/// <summary>A port of another member that did not respond.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record ClosedPort
{
    /// <summary>The node name of the member that did not respond.</summary>
    public string Node { get; init; } = "";

    /// <summary>The address, port and protocol, for example <c>10.0.0.2:8301/udp</c>.</summary>
    public string Address { get; init; } = "";
}
