using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>A server's progress in replicating the Raft log (<c>Status.RaftStats</c>).</summary>
[WireRecord]
public sealed partial record RaftStatsReply
{
    /// <summary>
    /// The time since the last contact with the leader, as a Go duration. It is <c>0</c> on the leader, and
    /// <c>never</c> before the first contact.
    /// </summary>
    public string LastContact { get; init; } = "";

    /// <summary>The term of its last entry.</summary>
    public ulong LastTerm { get; init; }

    /// <summary>The index of its last entry.</summary>
    public ulong LastIndex { get; init; }

    /// <summary>The node ID of the responding server. Consul does not send this field, and ignores it.</summary>
    [WireField(OmitEmpty = true)]
    public string ID { get; init; } = "";

    /// <summary>The number of voters in the server's Raft configuration. Only Praetor sends it.</summary>
    [WireField(OmitEmpty = true)]
    public int Voters { get; init; }

    /// <summary>The ID of the server's Raft cluster, or empty if it has none. Only Praetor sends it.</summary>
    [WireField(OmitEmpty = true)]
    public string RaftClusterID { get; init; } = "";

    /// <summary>
    /// The state quota that follows from this server's setting and memory, or 0 for none. Only Praetor sends it.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public long StateQuotaBytes { get; init; }
}
