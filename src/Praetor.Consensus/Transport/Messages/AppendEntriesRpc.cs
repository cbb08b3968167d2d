using Praetor.Consensus.Log;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport.Messages;

/// <summary>A leader's entries. Without entries and with zeros it is a heartbeat.</summary>
[WireRecord]
internal sealed partial record AppendEntriesRequest : RpcHeader
{
    public ulong Term { get; init; }

    /// <summary>The leader's Raft address, as the bytes of <c>host:port</c>.</summary>
    public byte[]? Leader { get; init; }

    public ulong PrevLogEntry { get; init; }

    public ulong PrevLogTerm { get; init; }

    public IReadOnlyList<LogEntry>? Entries { get; init; }

    /// <summary>Praetor never sends an index beyond the last entry of the message, and sends zero in a heartbeat.</summary>
    public ulong LeaderCommitIndex { get; init; }

    /// <summary>
    /// The leader's real commit index, from which a follower learns that it lags. Consul ignores this field, and does
    /// not send it.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public ulong UncappedCommitIndex { get; init; }
}

/// <summary>The response to <see cref="AppendEntriesRequest"/>.</summary>
[WireRecord]
internal sealed partial record AppendEntriesResponse : RpcHeader
{
    public ulong Term { get; init; }

    /// <summary>
    /// After a rejection, the leader retries with the entry after this index, or with an earlier one.
    /// </summary>
    public ulong LastLog { get; init; }

    public bool Success { get; init; }

    /// <summary>Whether a leader on HashiCorp Raft may try again at once after this rejection.</summary>
    public bool NoRetryBackoff { get; init; }

    /// <summary>
    /// Not in HashiCorp Raft, which ignores it: <see cref="Core.RaftMessage.AppendReply.ContradictedTerm"/>.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public ulong ContradictedTerm { get; init; }

    /// <summary>Not in HashiCorp Raft: <see cref="Core.RaftMessage.HeartbeatReply.Objects"/>.</summary>
    [WireField(OmitEmpty = true)]
    public bool Objects { get; init; }
}
