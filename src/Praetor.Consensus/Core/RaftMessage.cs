using Praetor.Consensus.Log;

namespace Praetor.Consensus.Core;

/// <summary>
/// A Raft message between two servers. Immutable; may be lost, delayed, doubled and reordered on the way.
/// </summary>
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
    /// What is sent instead of a reply that has waited for the disk while the term changed; null for a request.
    /// </summary>
    public virtual RaftMessage? ToRefusal(Term term) => null;

    /// <summary>
    /// The leader is alive. It claims nothing about logs, so that it is answered without waiting for the disk, and
    /// travels beside entries instead of behind them.
    /// </summary>
    internal sealed record Heartbeat(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        /// <summary>Numbers the leader's questions for its leadership; the reply repeats it.</summary>
        public required ulong Round { get; init; }
    }

    /// <summary>The answer to <see cref="Heartbeat"/>.</summary>
    internal sealed record HeartbeatReply(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        /// <summary>Whether the sender of the heartbeat is this server's leader.</summary>
        public required bool IsSuccess { get; init; }

        public required ulong Round { get; init; }
    }

    /// <summary>A leader's entries; without any it asks whether the logs match, or says what is committed.</summary>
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

    /// <summary>The answer to <see cref="AppendEntries"/>, sent only after what it claims is on disk.</summary>
    internal sealed record AppendReply(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        public required bool IsSuccess { get; init; }

        /// <summary>
        /// On success: the logs match up to here, durably. On refusal: the previous index that was refused.
        /// </summary>
        public required LogIndex Index { get; init; }

        /// <summary>
        /// On refusal: the last index at which this log can match the leader's, as far as the follower can tell.
        /// HashiCorp Raft has no other hint, and its servers give their last index even if their entry before it
        /// conflicts.
        /// </summary>
        public required LogIndex LastLog { get; init; }

        /// <summary>
        /// On refusal: the term of the follower's snapshot, if the leader's entries contradict it. Only a snapshot of a
        /// later term can replace it (<see cref="StateRestoration"/>). Zero otherwise, and from servers of HashiCorp
        /// Raft.
        /// </summary>
        public Term ContradictedTerm { get; init; }

        public override RaftMessage ToRefusal(Term term) => this with { Term = term, IsSuccess = false };
    }

    /// <summary>Asks for a vote, or whether one would be given.</summary>
    internal sealed record RequestVote(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        public required LogIndex LastLog { get; init; }

        public required Term LastLogTerm { get; init; }

        /// <summary>Only a question; no term changes by it.</summary>
        public required bool IsPreVote { get; init; }

        /// <summary>The leader itself asked for this election: its being alive is no reason to refuse.</summary>
        public required bool IsTransfer { get; init; }
    }

    /// <summary>The answer to <see cref="RequestVote"/>; a granted vote is sent only after it is on disk.</summary>
    internal sealed record VoteReply(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term)
    {
        public required bool IsGranted { get; init; }

        public required bool IsPreVote { get; init; }

        /// <summary>The voter has neither log nor snapshot: it says nothing about what is committed.</summary>
        public bool HasNoLog { get; init; }

        /// <summary>
        /// In the answer to a pre-vote: the voter neither leads nor follows a leader. For <see cref="LeaderSearch"/>.
        /// </summary>
        public bool HasNoLeader { get; init; }

        public override RaftMessage ToRefusal(Term term) => this with { Term = term, IsGranted = false };
    }

    /// <summary>The leader asks a follower to campaign at once.</summary>
    internal sealed record TimeoutNow(ServerId From, ServerId To, Term Term) : RaftMessage(From, To, Term);
}
