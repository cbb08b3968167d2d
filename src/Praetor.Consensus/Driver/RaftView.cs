namespace Praetor.Consensus.Driver;

/// <summary>A server's current Raft role.</summary>
public enum RaftRole
{
    Follower,

    /// <summary>Runs a pre-vote, which does not increase the term.</summary>
    PreCandidate,

    Candidate,
    Leader,
}

/// <summary>An immutable view of a node. The core's loop replaces it after each batch.</summary>
public sealed record RaftView
{
    public required Term Term { get; init; }

    public required RaftRole Role { get; init; }

    /// <summary>
    /// The leader this server follows or is; null if it is unknown. The address is from the configuration.
    /// </summary>
    public required RaftServer? Leader { get; init; }

    /// <summary>
    /// Whether this server leads, has committed an entry of its own term and holds its lease: only then is its state
    /// the newest.
    /// </summary>
    public required bool IsReadyLeader { get; init; }

    public required LogIndex Commit { get; init; }

    /// <summary>The last entry the state machine has seen.</summary>
    public required LogIndex Applied { get; init; }

    public required LogIndex LastLog { get; init; }

    public required Term LastLogTerm { get; init; }

    /// <summary>The committed entries that this server's log has on the disk. No truncation can replace them.</summary>
    public required (LogIndex First, LogIndex Last) Stored { get; init; }

    /// <summary>The last index the newest snapshot covers; zero without one.</summary>
    public required LogIndex Snapshot { get; init; }

    public required Term SnapshotTerm { get; init; }

    /// <summary>How long ago the leader was heard; zero on the leader, null if never.</summary>
    public required TimeSpan? LastContact { get; init; }

    /// <summary>
    /// The latest configuration in the log. It takes effect when it is appended, before it is committed.
    /// </summary>
    public required ServerConfiguration Configuration { get; init; }

    public required LogIndex ConfigurationIndex { get; init; }

    /// <summary>
    /// The committed entry that the leader's log contradicts, as it does after a split brain; zero if there is none.
    /// </summary>
    public LogIndex ContradictedIndex { get; init; }

    /// <summary>Whether this follower knows a leader, and has reached a commit index that a leader has sent.</summary>
    public bool HasMatchedLeader { get; init; }

    public bool IsLeader => Role == RaftRole.Leader;
}

/// <summary>Whether this server is a leader whose state is the newest, and in which term.</summary>
public readonly record struct Leadership(bool IsLeader, Term Term);
