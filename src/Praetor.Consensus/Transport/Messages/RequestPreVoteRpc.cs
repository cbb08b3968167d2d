using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport.Messages;

/// <summary>A server asks whether it would get a vote in that term.</summary>
[WireRecord]
internal sealed partial record RequestPreVoteRequest : RpcHeader
{
    public ulong Term { get; init; }

    public ulong LastLogIndex { get; init; }

    public ulong LastLogTerm { get; init; }
}

/// <summary>The response to <see cref="RequestPreVoteRequest"/>.</summary>
[WireRecord]
internal sealed partial record RequestPreVoteResponse : RpcHeader
{
    public ulong Term { get; init; }

    public bool Granted { get; init; }

    /// <summary>Not in HashiCorp Raft, which ignores it: <see cref="Core.RaftMessage.VoteReply.HasNoLog"/>.</summary>
    [WireField(OmitEmpty = true)]
    public bool HasNoLog { get; init; }

    /// <summary>Not in HashiCorp Raft either: <see cref="Core.RaftMessage.VoteReply.HasNoLeader"/>.</summary>
    [WireField(OmitEmpty = true)]
    public bool HasNoLeader { get; init; }
}
