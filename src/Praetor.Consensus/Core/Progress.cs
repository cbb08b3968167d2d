using Praetor.Foundation;

namespace Praetor.Consensus.Core;

/// <summary>How a leader replicates to a follower.</summary>
internal enum ProgressMode
{
    /// <summary>The leader searches for the last entry that both logs have: one message at a time.</summary>
    Probe,

    /// <summary>Batches are sent ahead of their answers.</summary>
    Pipeline,

    /// <summary>The entries it needs are compacted: a snapshot is on its way.</summary>
    Snapshot,
}

/// <summary>What a leader knows of one follower. Belongs to <see cref="LeaderRole"/>, for one term.</summary>
internal sealed class Progress
{
    // 16 batches of 64 entries keep a link of 10 ms busy at 100,000 entries a second.
    private const int InFlightMax = 16;

    // Batches that are not full are held back while this many are out, and grow meanwhile: under load one sync and one
    // message serve more entries. Two, so that the follower has the next batch when it has written the last.
    private const int PartialInFlightMax = 2;

    // The last index of each batch sent and not answered, in order.
    private readonly Deque<LogIndex> _inFlight = new();

    // Whether the search has gone to the end of the follower's log since the snapshot was delivered.
    private bool _hasProbedBehindSnapshot;

    public Progress(LogIndex next, TimeSpan now)
    {
        Next = next;
        LastResponse = now;
    }

    public ProgressMode Mode { get; private set; } = ProgressMode.Probe;

    /// <summary>
    /// The logs are known to match, durably, up to here. It falls within a term only when the follower has lost its
    /// log.
    /// </summary>
    public LogIndex Match { get; private set; }

    /// <summary>The next entry to send.</summary>
    public LogIndex Next { get; private set; }

    /// <summary>When it last answered anything in this term; for the check of the quorum.</summary>
    public TimeSpan LastResponse { get; private set; }

    public TimeSpan LastHeartbeat { get; set; } = TimeSpan.MinValue;

    /// <summary>When it was last sent entries, or asked for its log; for retries.</summary>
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

    /// <summary>
    /// The earliest time of the next probe; later than others after a snapshot could not be delivered.
    /// </summary>
    public TimeSpan ProbeAt { get; set; } = TimeSpan.MinValue;

    /// <summary>How far the last message lets it commit.</summary>
    public LogIndex CommitSent { get; set; }

    /// <summary>The newest round it has answered.</summary>
    public ulong Round { get; private set; }

    /// <summary>A probe is out, or old entries are being read: no entries are sent until the answer comes.</summary>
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

    /// <summary>A batch was sent that ends at this index.</summary>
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

    /// <summary>The logs match up to an index; answers may come late and out of order.</summary>
    public void Matched(LogIndex index)
    {
        Match = LogIndex.Max(Match, index);
        Next = LogIndex.Max(Next, Match.Next);
        while (_inFlight.Count > 0 && _inFlight[0] <= index)
        {
            _inFlight.RemoveFirst();
        }

        // A snapshot under way is waited for: late replies do not end it.
        if (Mode == ProgressMode.Probe)
        {
            Mode = ProgressMode.Pipeline;
            IsWaiting = false;
            DeliveredSnapshot = null;
        }
    }

    /// <summary>
    /// The follower refused what came after <paramref name="previous"/>: its entry there is missing, or of another
    /// term. The next probe goes back to what the follower says. Where that says nothing new, it goes back by one
    /// entry.
    /// </summary>
    /// <remarks>
    /// Only followers of HashiCorp Raft say nothing new. They also refuse a previous entry that they have in their
    /// snapshot only, so a larger step could pass over all entries that they accept.
    /// </remarks>
    /// <param name="previous">The index that was refused.</param>
    /// <param name="lastLog">The follower's hint.</param>
    /// <param name="leaderLast">The leader's last entry.</param>
    public void Refused(LogIndex previous, LogIndex lastLog, LogIndex leaderLast)
    {
        if (lastLog < Match && previous >= Match)
        {
            // It had confirmed more: its data is lost, or was deleted to replace a broken disk. It gets the log from
            // its beginning. If the reply is only late, this costs a few messages.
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
            // The snapshot cannot conflict. The follower has entries behind it, perhaps from a batch whose reply was
            // lost.
            _hasProbedBehindSnapshot = true;
            BeginProbe(LogIndex.Min(lastLog, leaderLast).Next);
            return;
        }

        BeginProbe(LogIndex.Min(lastLog.Next, previous));
    }

    /// <summary>The follower has installed a snapshot: the entries behind it are next.</summary>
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
