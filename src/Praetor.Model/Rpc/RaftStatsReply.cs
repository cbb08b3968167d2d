using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>How far a server has come with the log (<c>Status.RaftStats</c>).</summary>
[WireRecord]
public sealed partial record RaftStatsReply
{
    /// <summary>
    /// The time since the last contact with the leader, as Go text; <c>0</c> on the leader, <c>never</c> before the
    /// first.
    /// </summary>
    public string LastContact { get; init; } = "";

    /// <summary>The term of its last entry.</summary>
    public ulong LastTerm { get; init; }

    /// <summary>The index of its last entry.</summary>
    public ulong LastIndex { get; init; }

    /// <summary>
    /// The node ID of the server that answers. Only Praetor sends it; empty from Consul, which ignores it.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public string ID { get; init; } = "";

    /// <summary>
    /// The quota of the state by this server's setting and memory; 0 if it has none. Only Praetor sends it.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public long StateQuotaBytes { get; init; }
}
