using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>The health of the servers according to autopilot (<c>Operator.ServerHealth</c>).</summary>
[WireRecord]
public sealed partial record ServerHealthReply
{
    /// <summary>Whether all servers are healthy.</summary>
    public bool Healthy { get; init; }

    /// <summary>How many servers can fail before the cluster loses its quorum.</summary>
    public int FailureTolerance { get; init; }

    public IReadOnlyList<ServerHealthEntry>? Servers { get; init; }
}

/// <summary>The health of a server.</summary>
[WireRecord]
public sealed partial record ServerHealthEntry
{
    /// <summary>Its ID in Raft.</summary>
    public string ID { get; init; } = "";

    /// <summary>The name of its node.</summary>
    public string Name { get; init; } = "";

    /// <summary>Host and port of its server port.</summary>
    public string Address { get; init; } = "";

    /// <summary>Its status in the LAN pool, by Serf's number: 1 alive, 2 leaving, 3 left, 4 failed.</summary>
    public int SerfStatus { get; init; }

    public string Version { get; init; } = "";

    public bool Leader { get; init; }

    /// <summary>The time since its last contact with the leader.</summary>
    public GoDuration LastContact { get; init; }

    /// <summary>The term of the last entry in its log.</summary>
    public ulong LastTerm { get; init; }

    /// <summary>The index of the last entry in its log.</summary>
    public ulong LastIndex { get; init; }

    public bool Healthy { get; init; }

    public bool Voter { get; init; }

    /// <summary>When <see cref="Healthy"/> last changed.</summary>
    public GoTime StableSince { get; init; } = GoTime.Zero;
}
