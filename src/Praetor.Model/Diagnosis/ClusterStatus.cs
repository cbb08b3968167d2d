using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Diagnosis;

/// <summary>
/// A datacenter as one agent sees it: the response of <c>/v1/praetor/status</c> (docs/reference/praetor-api.md).
/// </summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record ClusterStatus
{
    /// <summary>The datacenter of the agent that made the report.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>
    /// The number of voting servers. The number is 0 if no server responds or the cluster has not been bootstrapped.
    /// </summary>
    public int Voters { get; init; }

    /// <summary>
    /// The highest <c>bootstrap_expect</c> among the servers, or the number of voters before a server was lost if that
    /// is higher.
    /// </summary>
    public int VotersExpected { get; init; }

    /// <summary>The servers, the agent that received the request, and the client agents that have failed.</summary>
    public IReadOnlyList<AgentStatus>? Agents { get; init; }

    /// <summary>The problems that were found, starting with the outages.</summary>
    public IReadOnlyList<Finding>? Findings { get; init; }
}

/// <summary>One agent in a <see cref="ClusterStatus"/>.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record AgentStatus
{
    /// <summary>The node name. A voter that is not in the gossip pool is shown by its address.</summary>
    public string Node { get; init; } = "";

    /// <summary>The RPC address of a server, or the gossip address of a client agent.</summary>
    public string Address { get; init; } = "";

    /// <summary>Whether the agent is a server.</summary>
    public bool Server { get; init; }

    /// <summary>Whether the agent votes in Raft.</summary>
    public bool Voter { get; init; }

    /// <summary>Whether a responding server reports this agent as the leader.</summary>
    public bool Leader { get; init; }

    /// <summary>The revision of a Praetor agent, or the version of a Consul agent.</summary>
    public string Version { get; init; } = "";

    /// <summary>The reason why the agent does not respond. The text is empty if the agent responds.</summary>
    public string Failure { get; init; } = "";

    /// <summary>
    /// The number of Raft log entries that an unhealthy voter is missing. The number is 0 for other agents.
    /// </summary>
    public ulong EntriesBehind { get; init; }

    /// <summary>The agent's report about its own host, if the agent sent one. Consul servers send no report.</summary>
    public AgentReport? Report { get; init; }

    /// <summary>The error with which a responding server rejected the request for its report.</summary>
    public string ReportError { get; init; } = "";

    /// <summary>
    /// The minimum amount by which this agent's clock is ahead of the agent that received the request. The value is
    /// negative if the clock is behind.
    /// </summary>
    public GoDuration ClockOffset { get; init; }
}
