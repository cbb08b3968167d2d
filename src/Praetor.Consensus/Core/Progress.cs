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

    // Batches that are not full are held back while this many are out, and grow meanwhile: under load one sync and one message serve
    // more entries. Two, so that the follower has the next batch when it has written the last.
    private const int PartialInFlightMax = 2;

    // Doubled steps: a log of a million entries is searched in 20 rounds.
    private const int StepBitsMax = 20;

    // The last index of each batch sent and not answered, in order.
    private readonly Deque<LogIndex> _inFlight = new();

    // How often the follower has refused a probe since the logs last matched.
    private int _refusals;

    public Progress(LogIndex next, TimeSpan now)
    {
        Next = next;
        LastAnswer = now;
    }

    public ProgressMode Mode { get; private set; } = ProgressMode.Probe;

    /// <summary>The logs are known to match, durably, up to here. It falls within a term only when the follower has lost its log.</summary>
    public LogIndex Match { get; private set; }

    /// <summary>The next entry to send.</summary>
    public LogIndex Next { get; private set; }

    /// <summary>When it last answered anything in this term; for the check of the quorum.</summary>
    public TimeSpan LastAnswer { get; private set; }

    public TimeSpan LastHeartbeat { get; set; } = TimeSpan.MinValue;

    /// <summary>When it was last sent entries, or asked for its log; for retries.</summary>
    public TimeSpan LastSent { get; set; } = TimeSpan.MinValue;

    /// <summary>How many times in a row a snapshot could not be delivered.</summary>
    public int SnapshotFailures { get; set; }

    /// <summary>The earliest time of the next probe; later than others after a snapshot could not be delivered.</summary>
    public TimeSpan ProbeAt { get; set; } = TimeSpan.MinValue;

    /// <summary>The last commit index that was sent to it.</summary>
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

    public void Answered(TimeSpan now) => LastAnswer = now;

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
            _refusals = 0;
        }
    }

    /// <summary>
    /// The follower refused what came after <paramref name="previous"/>: its entry there is missing, or of another term. The next
    /// probe goes back to what the follower says. Where that says nothing new, it goes back in steps that double, and no further than
    /// the leader's term there began.
    /// </summary>
    /// <param name="previous">The index that was refused.</param>
    /// <param name="lastLog">The follower's hint.</param>
    /// <param name="firstOfTerm">The leader's first entry of the term that it has at <paramref name="previous"/>.</param>
    public void Refused(LogIndex previous, LogIndex lastLog, LogIndex firstOfTerm)
    {
        if (lastLog < Match && previous >= Match)
        {
            // It had confirmed more: its data is lost, or was deleted to replace a broken disk. It gets the log from its beginning. If the reply is
            // only late, this costs a few messages.
            Match = default;
            BeginProbe(lastLog.Next);
            return;
        }

        // Ignore late replies about entries that are already known to match.
        if (Mode == ProgressMode.Snapshot || previous <= Match || (Mode == ProgressMode.Probe && previous.Next != Next))
        {
            return;
        }

        if (lastLog < previous.Previous)
        {
            BeginProbe(lastLog.Next);
            return;
        }

        var step = Math.Min(1L << Math.Min(_refusals++, StepBitsMax), (long)(previous.Value - firstOfTerm.Value) + 1);
        BeginProbe(previous.Plus(1 - step));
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
