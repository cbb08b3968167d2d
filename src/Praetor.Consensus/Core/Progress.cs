using Praetor.Foundation;

namespace Praetor.Consensus.Core;

/// <summary>How a leader replicates to a follower.</summary>
internal enum ProgressMode
{
    /// <summary>The leader searches for the last entry that both logs have: one message at a time.</summary>
    Probe,

    /// <summary>The leader sends further batches without waiting for responses.</summary>
    Pipeline,

    /// <summary>The follower cannot catch up from the log, and a snapshot is being sent.</summary>
    Snapshot,
}

/// <summary>The replication state of one follower. <see cref="LeaderRole"/> owns it for one term.</summary>
internal sealed class Progress
{
    // 16 batches of 64 entries keep a link of 10 ms busy at 100,000 entries a second.
    private const int InFlightMax = 16;

    // A partial batch waits and grows while this many batches are in flight, so that more entries share a message and a
    // sync. With two, the follower already has the next batch when it finishes a write.
    private const int PartialInFlightMax = 2;

    // The last index of each unacknowledged batch, in order.
    private readonly Deque<LogIndex> _inFlight = new();

    // Whether the end of the follower's log has been probed since the snapshot was delivered.
    private bool _hasProbedBehindSnapshot;

    public Progress(LogIndex next, TimeSpan now)
    {
        Next = next;
        LastResponse = now;
    }

    public ProgressMode Mode { get; private set; } = ProgressMode.Probe;

    /// <summary>
    /// The follower's durable log matches the leader's up to this index. It decreases only if the follower loses its
    /// log.
    /// </summary>
    public LogIndex Match { get; private set; }

    /// <summary>The next entry to send.</summary>
    public LogIndex Next { get; private set; }

    /// <summary>When the follower last responded in this term. The leader's lease depends on it.</summary>
    public TimeSpan LastResponse { get; private set; }

    /// <summary>Whether the follower's last reply to a heartbeat has asked the leader to step down.</summary>
    public bool Objects { get; set; }

    public TimeSpan LastHeartbeat { get; set; } = TimeSpan.MinValue;

    /// <summary>When the leader last sent entries or a probe. Retries are timed from it.</summary>
    public TimeSpan LastSent { get; set; } = TimeSpan.MinValue;

    /// <summary>How many times in a row a snapshot could not be delivered, or did not help.</summary>
    public int SnapshotFailures { get; set; }

    /// <summary>The earliest time at which the leader takes another snapshot for this follower.</summary>
    public TimeSpan SnapshotDueAt { get; set; } = TimeSpan.MinValue;

    /// <summary>The index of the snapshot that was delivered last; null once the logs match.</summary>
    public LogIndex? DeliveredSnapshot { get; private set; }

    /// <summary>
    /// The term of its snapshot, if the leader's entries have contradicted it: see
    /// <see cref="SnapshotTransfer.Contradicted"/>.
    /// </summary>
    public Term? ContradictedTerm { get; set; }

    /// <summary>The earliest time of the next probe. A failed snapshot transfer postpones it.</summary>
    public TimeSpan ProbeAt { get; set; } = TimeSpan.MinValue;

    /// <summary>The highest index that the last message allowed the follower to commit.</summary>
    public LogIndex CommitSent { get; set; }

    /// <summary>The newest heartbeat round that the follower has responded to.</summary>
    public ulong Round { get; private set; }

    /// <summary>Whether sending is paused until a probe or a read of old entries completes.</summary>
    public bool IsWaiting { get; set; }

    /// <param name="isFull">Whether there are enough entries for a full batch.</param>
    public bool CanSend(bool isFull) =>
        Mode switch
        {
            ProgressMode.Probe => !IsWaiting,
            ProgressMode.Pipeline => !IsWaiting && _inFlight.Count < (isFull ? InFlightMax : PartialInFlightMax),
            _ => false,
        };

    public void RecordResponse(TimeSpan now) => LastResponse = now;

    public void Confirmed(ulong round) => Round = Math.Max(Round, round);

    /// <summary>Records the last index of a batch that was sent.</summary>
    public void Sent(LogIndex last)
    {
        if (Mode == ProgressMode.Pipeline)
        {
            if (last >= Next)
            {
                _inFlight.Add(last);
                Next = last.Next;
            }
        }
        else
        {
            IsWaiting = true;
        }
    }

    /// <summary>Records that the logs match up to an index. Replies may arrive late or out of order.</summary>
    public void Matched(LogIndex index)
    {
        Match = LogIndex.Max(Match, index);
        Next = LogIndex.Max(Next, Match.Next);
        while (_inFlight.Count > 0 && _inFlight[0] <= index)
        {
            _inFlight.RemoveFirst();
        }

        // A late reply must not interrupt a snapshot transfer.
        if (Mode == ProgressMode.Probe)
        {
            Mode = ProgressMode.Pipeline;
            IsWaiting = false;
            DeliveredSnapshot = null;
        }
    }

    /// <summary>
    /// Handles a rejection, which means that the follower's entry at <paramref name="previous"/> is missing or has
    /// another term. The next probe goes back to the follower's hint, or by one entry if the hint does not help.
    /// </summary>
    /// <remarks>
    /// Only HashiCorp Raft followers give unhelpful hints. They also reject a previous entry that is only in their
    /// snapshot, so a larger step could skip all entries that they accept.
    /// </remarks>
    /// <param name="previous">The previous index of the rejected request.</param>
    /// <param name="lastLog">The follower's hint.</param>
    /// <param name="leaderLast">The leader's last entry.</param>
    public void Rejected(LogIndex previous, LogIndex lastLog, LogIndex leaderLast)
    {
        if (lastLog < Match && previous >= Match)
        {
            // The follower had acknowledged more, so it has lost data, for example with a replaced disk. Restart
            // replication from its hint. If the reply was only late, this costs a few messages.
            Match = default;
            BeginProbe(lastLog.Next);
            return;
        }

        // Ignore late replies about entries that are already known to match.
        if (Mode == ProgressMode.Snapshot || previous <= Match || (Mode == ProgressMode.Probe && previous.Next != Next))
        {
            return;
        }

        if (previous == DeliveredSnapshot && lastLog > previous && !_hasProbedBehindSnapshot)
        {
            // The snapshot cannot conflict. The follower has entries after it, perhaps from a batch whose reply was
            // lost.
            _hasProbedBehindSnapshot = true;
            BeginProbe(LogIndex.Min(lastLog, leaderLast).Next);
            return;
        }

        BeginProbe(LogIndex.Min(lastLog.Next, previous));
    }

    /// <summary>Continues replication after the snapshot that the follower has installed.</summary>
    public void Installed(LogIndex snapshot)
    {
        (DeliveredSnapshot, _hasProbedBehindSnapshot) = (snapshot, false);
        BeginProbe(snapshot.Next);
    }

    public void BeginProbe(LogIndex next)
    {
        Mode = ProgressMode.Probe;
        Next = LogIndex.Max(next, Match.Next);
        IsWaiting = false;
        _inFlight.Clear();
        Invariant.Check(Next > Match, "What matches is not sent again.");
    }

    public void BeginSnapshot()
    {
        Mode = ProgressMode.Snapshot;
        IsWaiting = false;
        _inFlight.Clear();
    }
}
