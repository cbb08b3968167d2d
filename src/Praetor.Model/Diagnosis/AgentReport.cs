using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Diagnosis;

/// <summary>Asks a server about itself (<c>Praetor.AgentReport</c>).</summary>
[WireRecord]
public sealed partial record AgentReportRequest : QueryOptions, IServerRequest
{
    /// <summary>Empty: the server that gets the request answers.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The member that asks. The server tries its ports, beside those of the other servers.</summary>
    public string Node { get; init; } = "";
}

/// <summary>What only an agent itself can find out about its machine, its settings and its network.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record AgentReport
{
    /// <summary>The log and the status warn when the state takes this share of its quota.</summary>
    public const double QuotaWarningShare = 0.8;

    /// <summary>The agent's clock when it began the report.</summary>
    public GoTime Began { get; init; }

    /// <summary>The agent's clock when it had tried all ports.</summary>
    public GoTime Ended { get; init; }

    /// <summary>The size of the file system of the data directory, without what is reserved for root; 0 if there is none.</summary>
    public long DiskBytes { get; init; }

    public long DiskBytesFree { get; init; }

    /// <summary>For each chain in the agent's files, the certificate that expires first.</summary>
    public IReadOnlyList<CertificateEnd>? Certificates { get; init; }

    /// <summary>The security settings that the agent lacks, as they are written in a file.</summary>
    public IReadOnlyList<string>? MissingSettings { get; init; }

    /// <summary>The ports of other members that the agent tried and did not reach.</summary>
    public IReadOnlyList<ClosedPort>? ClosedPorts { get; init; }

    /// <summary>When the last good backup that this server knows of was begun; zero for none.</summary>
    public GoTime LastBackup { get; init; }

    /// <summary>How often backups are due; zero if none are planned.</summary>
    public GoDuration BackupInterval { get; init; }

    /// <summary>The servers that are running at two addresses at once.</summary>
    public IReadOnlyList<CopiedServer>? CopiedServers { get; init; }

    /// <summary>The index of a committed Raft log entry of this server that its leader's log contradicts; 0 if there is none.</summary>
    public ulong ContradictedIndex { get; init; }

    /// <summary>The estimated memory of the replicated state, in bytes; 0 for a client agent.</summary>
    public long StateBytes { get; init; }

    /// <summary>The quota of the state, in bytes; 0 if the quota is switched off. The leader's quota is in effect.</summary>
    public long StateQuotaBytes { get; init; }

    /// <summary>Null unless the agent is under memory pressure or has recently rejected requests.</summary>
    public OverloadReport? Overload { get; init; }
}

/// <summary>When a certificate expires, judged by the clock of the agent that uses it.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record CertificateEnd
{
    public string Subject { get; init; } = "";

    public GoTime NotAfter { get; init; }

    /// <summary><c>passing</c>; <c>warning</c> near its end; <c>critical</c> if it has expired or is not yet valid.</summary>
    public string Status { get; init; } = "";
}

/// <summary>The name of a server that two running agents use.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record CopiedServer
{
    public string Node { get; init; } = "";

    /// <summary>The gossip addresses of both agents, sorted, such as <c>10.0.0.2:8301 and 10.0.0.4:8301</c>.</summary>
    public string Addresses { get; init; } = "";
}

/// <summary>A port of another member that did not answer.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record ClosedPort
{
    public string Node { get; init; } = "";

    /// <summary>Such as <c>10.0.0.2:8301/udp</c>.</summary>
    public string Address { get; init; } = "";
}
