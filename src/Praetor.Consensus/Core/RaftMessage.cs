using Praetor.Consensus.Log;

namespace Praetor.Consensus.Core;

/// <summary>An immutable Raft message between two servers. It may be lost, delayed, duplicated or reordered.</summary>
/// <param name="From">The sender.</param>
/// <param name="To">The receiver.</param>
/// <param name="Term">The sender's term (in a pre-vote: the term it would have).</param>
internal abstract record RaftMessage(ServerId From, ServerId To, Term Term)
{
    /// <summary>
    /// Where the sender of a request waits for the reply; null on requests that this server sends. The core copies it
    /// from the request to its reply, and replies to each request exactly once.
    /// </summary>
    public IReplyAddress? ReplyTo { get; init; }

    /// <summary>
    /// Returns the rejection that replaces a reply if the term changed while the reply waited for the disk. Null for a
    /// request.
    /// </summary>
    public virtual RaftMessage? ToRejection(Term term) => null;

    /// <summary>
    /// Tells a follower that the leader is alive. It does not change the log, so its reply does not wait for the
    /// disk, and it is not queued behind entries.
    /// </summary>
    internal sealed record Heartbeat(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        /// <summary>The number of the leadership check, which the reply repeats.</summary>
        public required ulong Round { get; init; }

        /// <summary>
        /// The leader's commit index, or zero if the leader does not send it. It only tells the follower whether it
        /// lags. The follower must not commit up to this index, because a heartbeat does not prove that the logs match.
        /// </summary>
        public LogIndex LeaderCommit { get; init; }
    }

    /// <summary>The reply to <see cref="Heartbeat"/>.</summary>
    internal sealed record HeartbeatReply(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        /// <summary>Whether the sender of the heartbeat is this server's leader.</summary>
        public required bool IsSuccess { get; init; }

        public required ulong Round { get; init; }

        /// <summary>Whether the follower asks the leader to step down. See <see cref="RaftInput.Objected"/>.</summary>
        public bool Objects { get; init; }
    }

    /// <summary>
    /// Replicates entries. An empty request probes whether the logs match, or carries a new commit index.
    /// </summary>
    internal sealed record AppendEntries(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        /// <summary>The index before the first entry.</summary>
        public required LogIndex Previous { get; init; }

        public required Term PreviousTerm { get; init; }

        public required IReadOnlyList<LogEntry> Entries { get; init; }

        /// <summary>The leader's commit index; it may be beyond the entries shipped here.</summary>
        public required LogIndex LeaderCommit { get; init; }

        /// <summary>The index of the last entry shipped, or <see cref="Previous"/>.</summary>
        public LogIndex Last => Previous.Plus(Entries.Count);
    }

    /// <summary>
    /// The reply to <see cref="AppendEntries"/>. Success is reported only when the entries are on disk.
    /// </summary>
    internal sealed record AppendReply(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        public required bool IsSuccess { get; init; }

        /// <summary>
        /// On success, the last durable index that matches. On rejection, the request's previous index.
        /// </summary>
        public required LogIndex Index { get; init; }

        /// <summary>
        /// On rejection, the last index at which the follower's log may match. HashiCorp Raft has no other hint, and
        /// its servers send their last index even if an earlier entry conflicts.
        /// </summary>
        public required LogIndex LastLog { get; init; }

        /// <summary>
        /// On rejection, the term of the follower's snapshot, if the leader's entries contradict it. Only a snapshot of
        /// a later term can replace it (<see cref="StateRestoration"/>). Zero otherwise, and from servers of HashiCorp
        /// Raft.
        /// </summary>
        public Term ContradictedTerm { get; init; }

        public override RaftMessage ToRejection(Term term) => this with { Term = term, IsSuccess = false };
    }

    /// <summary>Requests a vote or a pre-vote.</summary>
    internal sealed record RequestVote(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        public required LogIndex LastLog { get; init; }

        public required Term LastLogTerm { get; init; }

        /// <summary>A pre-vote does not change the receiver's term.</summary>
        public required bool IsPreVote { get; init; }

        /// <summary>
        /// The leader requested this election, so a voter may grant its vote although the leader is alive.
        /// </summary>
        public required bool IsTransfer { get; init; }
    }

    /// <summary>The reply to <see cref="RequestVote"/>. A granted vote is sent only after it is on disk.</summary>
    internal sealed record VoteReply(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        public required bool IsGranted { get; init; }

        public required bool IsPreVote { get; init; }

        /// <summary>
        /// The voter has neither a log nor a snapshot, so its vote proves nothing about committed entries.
        /// </summary>
        public bool HasNoLog { get; init; }

        /// <summary>
        /// In the reply to a pre-vote: the voter neither leads nor follows a leader. For <see cref="LeaderSearch"/>.
        /// </summary>
        public bool HasNoLeader { get; init; }

        public override RaftMessage ToRejection(Term term) => this with { Term = term, IsGranted = false };
    }

    /// <summary>The leader asks a follower to campaign at once.</summary>
    internal sealed record TimeoutNow(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term);
}
