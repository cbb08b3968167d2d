using Praetor.Consensus.Log;

namespace Praetor.Consensus.Core;

/// <summary>
/// What the driver must do after a batch of steps. Reused between batches. First <see cref="Adopted"/> are published,
/// <see cref="Write"/> is handed to the log's writer, then <see cref="Messages"/> are sent (those that need durability
/// are held back by the core until the write is confirmed), then commits are handed to the apply loop, then requests
/// are completed.
/// </summary>
internal sealed class RaftEffects
{
    /// <summary>
    /// Snapshots that replace the log. Each must be published before <see cref="Write"/> removes entries.
    /// </summary>
    public List<IStagedSnapshot> Adopted { get; } = [];

    /// <summary>
    /// What must become durable; null if nothing. Its completion comes back as <see cref="RaftInput.Persisted"/>.
    /// </summary>
    public LogWrite? Write { get; set; }

    public List<RaftMessage> Messages { get; } = [];

    /// <summary>The commit index after the batch, if it has moved; entries up to it may be applied.</summary>
    public LogIndex? CommittedTo { get; set; }

    /// <summary>
    /// The newly committed entries that are still in memory, up to <see cref="CommittedTo"/>. Earlier entries must be
    /// read from disk.
    /// </summary>
    public List<LogEntry> Committed { get; } = [];

    /// <summary>The state machine must restore this snapshot before it applies <see cref="Committed"/>.</summary>
    public SnapshotMark? Restore { get; set; }

    /// <summary>The requests that were appended to the log. Each completes when its entry is applied.</summary>
    public List<(RaftRequest Request, LogIndex Index, Term Term)> Accepted { get; } = [];

    /// <summary>The requests that finished without a log entry.</summary>
    public List<(RaftRequest Request, RequestEnd End, LogIndex Index)> Ended { get; } = [];

    /// <summary>Entries that a follower lacks and the core no longer holds in memory.</summary>
    public List<LogRead> LogReads { get; } = [];

    /// <summary>Followers that need a snapshot, over a connection of its own.</summary>
    public List<SnapshotSend> SnapshotSends { get; } = [];

    /// <summary>
    /// A follower needs a snapshot that is newer than the newest: see <see cref="SnapshotTransfer.Contradicted"/>.
    /// </summary>
    public bool IsSnapshotDue { get; set; }

    /// <summary>
    /// Restored states to write as snapshots with this index and term; completion arrives as
    /// <see cref="RaftInput.RestoreReady"/>.
    /// </summary>
    public List<(RestoreRequest Request, SnapshotMark Mark)> RestoredSnapshots { get; } = [];

    /// <summary>The senders of invalid messages, with the reason for each rejection.</summary>
    public List<(ServerId From, string Reason)> Rejections { get; } = [];

    /// <summary>
    /// A follower that did not count towards the quorum when the leader stepped down. See
    /// <see cref="SnapshotTransfer.Contradicted"/>.
    /// </summary>
    public ServerId? BlockingFollower { get; set; }

    public void Clear()
    {
        Adopted.Clear();
        Write = null;
        Messages.Clear();
        CommittedTo = null;
        Committed.Clear();
        Restore = null;
        Accepted.Clear();
        Ended.Clear();
        LogReads.Clear();
        SnapshotSends.Clear();
        IsSnapshotDue = false;
        RestoredSnapshots.Clear();
        Rejections.Clear();
        BlockingFollower = null;
    }
}

/// <summary>The outcome of a request that finishes without an applied log entry.</summary>
internal enum RequestEnd
{
    /// <summary>
    /// The request succeeded. For a read, the leadership is confirmed, and the read can be served once the index is
    /// applied.
    /// </summary>
    Confirmed,
    NotLeader,
    LeadershipLost,
    Busy,
    TooLarge,

    /// <summary>The request was rejected. For example, it would remove an unknown server or the last voter.</summary>
    Rejected,
}

/// <summary>Asks the driver to read one batch of old entries for a follower.</summary>
internal readonly record struct LogRead(ServerId Peer, LogIndex From, LogIndex LastMax)
{
    /// <summary>The leader's commit index. A snapshot can replace only the entries up to it.</summary>
    public LogIndex Commit { get; init; }
}

/// <summary>Asks the driver to send the newest snapshot to a follower.</summary>
internal readonly record struct SnapshotSend(ServerId Peer, Term Term);
