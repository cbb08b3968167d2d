using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Diagnosis;

/// <summary>A datacenter as one agent finds it: the answer of <c>/v1/praetor/status</c> (docs/reference/praetor-api.md).</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record ClusterStatus
{
    public string Datacenter { get; init; } = "";

    /// <summary>How many servers vote; 0 if no server answers, or none is in a Raft group.</summary>
    public int Voters { get; init; }

    /// <summary>The highest <c>bootstrap_expect</c> among the servers.</summary>
    public int VotersExpected { get; init; }

    /// <summary>The servers, the agent that was asked, and client agents that have failed.</summary>
    public IReadOnlyList<AgentStatus>? Agents { get; init; }

    /// <summary>What is wrong, the critical findings first.</summary>
    public IReadOnlyList<Finding>? Findings { get; init; }
}

/// <summary>One agent in a <see cref="ClusterStatus"/>.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record AgentStatus
{
    /// <summary>The node name; the address for a voter that gossip does not know.</summary>
    public string Node { get; init; } = "";

    /// <summary>The server port of a server, and the gossip port of a client agent.</summary>
    public string Address { get; init; } = "";

    public bool Server { get; init; }

    public bool Voter { get; init; }

    /// <summary>Whether a server that answered names it as the leader.</summary>
    public bool Leader { get; init; }

    /// <summary>Praetor's revision, or Consul's version.</summary>
    public string Version { get; init; } = "";

    /// <summary>Why it does not answer; empty if it does.</summary>
    public string Failure { get; init; } = "";

    /// <summary>How many log entries a voter lacks that autopilot calls unhealthy; otherwise 0.</summary>
    public ulong EntriesBehind { get; init; }

    /// <summary>Null if it gave none; a server of Consul is not asked.</summary>
    public AgentReport? Report { get; init; }

    /// <summary>Why a server that answers has refused its report.</summary>
    public string ReportError { get; init; } = "";

    /// <summary>By how much its clock is at least ahead of that of the agent that was asked; negative if it is behind.</summary>
    public GoDuration ClockOffset { get; init; }
}

/// <summary>Something that an operator should repair.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record Finding
{
    /// <summary><c>critical</c> or <c>warning</c>.</summary>
    public string Severity { get; init; } = "";

    /// <summary>A fixed name for scripts, such as <c>no-leader</c>.</summary>
    public string Kind { get; init; } = "";

    public string Problem { get; init; } = "";

    public string Remedy { get; init; } = "";
}
