namespace Praetor.Consensus.Core;

/// <summary>
/// Implements ReadIndex (Raft thesis, section 6.4). A read is confirmed when a majority has responded to a message that
/// was sent after the read arrived.
/// </summary>
internal sealed class LeaderReads(RaftCore core)
{
    private readonly List<(ReadRequest Request, LogIndex Index, ulong Round)> _waiting = [];

    private bool _isRoundRequested;

    /// <summary>The round that heartbeats carry.</summary>
    public ulong CurrentRound { get; private set; }

    /// <summary>The highest index that a read was given.</summary>
    public LogIndex NewestIndex { get; private set; }

    /// <param name="index">The index that the state must have applied before it serves the read.</param>
    public void Add(ReadRequest request, LogIndex index)
    {
        NewestIndex = index;
        if (core.IsOnlyVoter)
        {
            core.End(request, RequestEnd.Confirmed, index);
            return;
        }

        _waiting.Add((request, index, RequestRound()));
    }

    /// <summary>
    /// Makes the next flush begin a round, and returns that round. The current round does not count, because its
    /// messages were sent before the read arrived.
    /// </summary>
    public ulong RequestRound()
    {
        _isRoundRequested = true;
        return CurrentRound + 1;
    }

    /// <summary>The newest round to which a majority has responded.</summary>
    public ulong ConfirmedRound(IReadOnlyDictionary<ServerId, Progress> followers) =>
        CommitRule.ReachedByMajority(core.Configuration, id => id == core.Self ? ulong.MaxValue : followers[id].Round);

    /// <summary>Begins a round if a read waits for one; then every follower must be sent a heartbeat.</summary>
    public bool BeginRound()
    {
        if (!_isRoundRequested)
        {
            return false;
        }

        _isRoundRequested = false;
        CurrentRound++;
        return true;
    }

    /// <summary>
    /// Confirms the reads whose round a majority has reached, after a response or a configuration change.
    /// </summary>
    public void ConfirmWaiting(IReadOnlyDictionary<ServerId, Progress> followers)
    {
        if (_waiting.Count == 0)
        {
            return;
        }

        var confirmed = ConfirmedRound(followers);
        foreach (var (request, index, round) in _waiting)
        {
            if (round <= confirmed)
            {
                core.End(request, RequestEnd.Confirmed, index);
            }
        }

        _waiting.RemoveAll(waiting => waiting.Round <= confirmed);
    }

    /// <summary>Fails all waiting reads, because the leadership is lost.</summary>
    public void Lost()
    {
        foreach (var (request, _, _) in _waiting)
        {
            core.End(request, RequestEnd.LeadershipLost);
        }

        _waiting.Clear();
    }
}
