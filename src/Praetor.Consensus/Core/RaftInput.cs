using Praetor.Consensus.Log;

namespace Praetor.Consensus.Core;

/// <summary>Everything that can happen to a <see cref="RaftCore"/>.</summary>
internal abstract record RaftInput
{
    /// <summary>Time has passed, and a timer of the current role may be due.</summary>
    internal sealed record Tick : RaftInput
    {
        public static readonly Tick Instance = new();
    }

    internal sealed record Received(RaftMessage Message) : RaftInput;

    /// <summary>
    /// The process that led in a term has exited: it has closed a connection, and no process listens at its address any
    /// more. Both facts are needed, because a firewall can reset and refuse connections while the leader is running and
    /// relies on its lease.
    /// </summary>
    internal sealed record LeaderEnded(ServerId Leader, Term Term) : RaftInput;

    /// <summary>
    /// This server cannot use the leader of a term, although the heartbeats arrive. Null withdraws the objection. The
    /// replies to the heartbeats carry the objection, because their connection is the only one that is known to work.
    /// </summary>
    internal sealed record Objected(Term? Term) : RaftInput;

    /// <summary>The search for an existing cluster is over, so an only voter need not wait any longer.</summary>
    internal sealed record WaitEnded : RaftInput;

    /// <summary>The log's writer has made everything up to this write durable.</summary>
    internal sealed record Persisted(ulong Sequence) : RaftInput;

    /// <summary>The entries asked for by <see cref="RaftEffects.LogReads"/>; null if they are compacted.</summary>
    internal sealed record LogWasRead(ServerId Peer, LogIndex From, IReadOnlyList<LogEntry>? Entries) : RaftInput
    {
        /// <summary>If the read has failed, the last of its committed entries. Otherwise zero.</summary>
        public LogIndex LastUnreadable { get; init; }
    }

    /// <summary>The end of a transfer asked for by <see cref="RaftEffects.SnapshotSends"/>.</summary>
    internal sealed record SnapshotSent(ServerId Peer, LogIndex Index, bool IsDelivered) : RaftInput;

    /// <summary>A local snapshot is durable, so the log can be compacted.</summary>
    /// <param name="Mark">The last entry that it covers.</param>
    /// <param name="TrailingLogs">
    /// How many of the covered entries stay in the log. Null means <see cref="CoreOptions.TrailingLogs"/>.
    /// </param>
    internal sealed record SnapshotTaken(SnapshotMark Mark, int? TrailingLogs = null) : RaftInput;

    /// <summary>A configuration reload changed the timeouts. Running timers keep their deadlines.</summary>
    internal sealed record TimesChanged(CoreOptions Options) : RaftInput;

    /// <summary>
    /// The snapshot asked for by <see cref="RaftEffects.RestoredSnapshots"/> is durable; null if it could not be
    /// written.
    /// </summary>
    internal sealed record RestoreReady(RestoreRequest Request, IStagedSnapshot? Snapshot) : RaftInput;

    /// <summary>A snapshot from a leader has arrived completely.</summary>
    internal sealed record SnapshotReceived(ServerId From, Term Term, SnapshotMark Mark) : RaftInput
    {
        /// <summary>
        /// The snapshot, checked and durable; null if it was dropped because it seemed to cover nothing new.
        /// </summary>
        public IStagedSnapshot? Snapshot { get; init; }

        /// <summary>Where the leader waits for the reply.</summary>
        public IReplyAddress? ReplyTo { get; init; }
    }
}

/// <summary>An input with a waiting caller. The core reports its outcome in the effects exactly once.</summary>
internal abstract record RaftRequest : RaftInput
{
    // Requests are compared by identity, not by content: the same command may be proposed twice.
    public virtual bool Equals(RaftRequest? other) => ReferenceEquals(this, other);

    public override int GetHashCode() => System.Runtime.CompilerServices.RuntimeHelpers.GetHashCode(this);
}

/// <summary>Asks the leader to append an entry.</summary>
internal record ProposeRequest(LogEntryType Type, ReadOnlyMemory<byte> Data) : RaftRequest
{
    public ReadOnlyMemory<byte> Extensions { get; init; }
}

/// <summary>Asks the leader to add, change or remove one server.</summary>
internal record MembershipRequest(MembershipChange Change) : RaftRequest;

/// <summary>Asks whether this server still leads.</summary>
internal record ReadRequest : RaftRequest;

/// <summary>
/// Asks the leader to hand its leadership to a server; null for the voter with the most up-to-date log.
/// </summary>
internal record TransferRequest(ServerId? Target) : RaftRequest;

/// <summary>
/// Bootstraps a cluster by writing the configuration as the first log entry. A server that already has a log rejects
/// the request.
/// </summary>
internal record BootstrapRequest(ServerConfiguration Configuration) : RaftRequest;

/// <summary>What a snapshot covers.</summary>
/// <param name="Index">The last entry it covers.</param>
/// <param name="Term">That entry's term.</param>
/// <param name="Configuration">The Raft configuration at that entry.</param>
/// <param name="ConfigurationIndex">The entry the configuration is from.</param>
internal sealed record SnapshotMark(
    LogIndex Index,
    Term Term,
    ServerConfiguration Configuration,
    LogIndex ConfigurationIndex
)
{
    public static SnapshotMark None { get; } = new(default, default, ServerConfiguration.Empty, default);

    /// <summary>Whether this snapshot is newer than an entry. As for two logs, the terms are compared first.</summary>
    public bool IsAfter(LogIndex index, Term term) => Term == term ? Index > index : Term > term;
}
