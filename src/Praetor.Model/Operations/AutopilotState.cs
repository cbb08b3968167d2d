using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>
/// Everything that autopilot knows of the servers, as servers exchange it (<c>Operator.AutopilotState</c>).
/// </summary>
[WireRecord]
public sealed partial record AutopilotState
{
    /// <summary>Whether all servers are healthy.</summary>
    public bool Healthy { get; init; }

    /// <summary>How many servers can fail before the cluster loses its quorum.</summary>
    public int FailureTolerance { get; init; }

    /// <summary>The servers by ID.</summary>
    public IReadOnlyDictionary<string, AutopilotServerState>? Servers { get; init; }

    /// <summary>The ID of the leader.</summary>
    public string Leader { get; init; } = "";

    /// <summary>The IDs of the servers that vote.</summary>
    public IReadOnlyList<string>? Voters { get; init; }

    /// <summary>Data of Consul Enterprise; nil in the community edition.</summary>
    public object? Ext { get; init; }
}

/// <summary>What autopilot knows of one server.</summary>
[WireRecord]
public sealed partial record AutopilotServerState
{
    public AutopilotServer Server { get; init; } = AutopilotServer.Empty;

    /// <summary><c>leader</c>, <c>voter</c>, <c>non-voter</c> or <c>none</c>.</summary>
    public string State { get; init; } = "";

    public AutopilotServerStats Stats { get; init; } = AutopilotServerStats.Empty;

    public AutopilotServerHealth Health { get; init; } = AutopilotServerHealth.Empty;
}

/// <summary>A server as autopilot sees it.</summary>
[WireRecord]
public sealed partial record AutopilotServer
{
    public string ID { get; init; } = "";

    public string Name { get; init; } = "";

    public string Address { get; init; } = "";

    /// <summary>Its status in the LAN pool: <c>alive</c>, <c>left</c>, <c>failed</c>.</summary>
    public string NodeStatus { get; init; } = "";

    public string Version { get; init; } = "";

    /// <summary>The metadata of its node.</summary>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>The version of the Raft protocol.</summary>
    public int RaftVersion { get; init; }

    public bool IsLeader { get; init; }

    /// <summary><c>voter</c> or <c>read-replica</c>.</summary>
    public string NodeType { get; init; } = "";

    /// <summary>Data of Consul Enterprise; nil in the community edition.</summary>
    public object? Ext { get; init; }
}

/// <summary>A server's progress in replicating the Raft log.</summary>
[WireRecord]
public sealed partial record AutopilotServerStats
{
    /// <summary>The time since its last contact with the leader.</summary>
    public GoDuration LastContact { get; init; }

    public ulong LastTerm { get; init; }

    public ulong LastIndex { get; init; }
}

/// <summary>Whether a server is healthy, and since when.</summary>
[WireRecord]
public sealed partial record AutopilotServerHealth
{
    public bool Healthy { get; init; }

    public GoTime StableSince { get; init; } = GoTime.Zero;
}
