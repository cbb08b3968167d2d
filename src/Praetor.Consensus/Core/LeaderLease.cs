namespace Praetor.Consensus.Core;

/// <summary>Decides whether a leader still reaches a majority, and must step down otherwise (thesis, 6.2).</summary>
/// <remarks>
/// A leader whose process was paused has no recent responses, because it sent no heartbeats. Stepping down would cost
/// an election timeout, so it first sends another round of heartbeats. The followers may have elected another leader,
/// so it serves no reads until a majority has responded to that round. Older responses may still be in its sockets, and
/// do not count.
/// </remarks>
internal sealed class LeaderLease(RaftCore core, LeaderReads reads, IReadOnlyDictionary<ServerId, Progress> followers)
{
    private TimeSpan _tickedAt = core.Now;

    // After a stall, the followers must respond to this heartbeat round by this deadline.
    private TimeSpan _responsesDueAt;
    private ulong? _requestedRound;

    /// <summary>Whether the lease expired during a stall of this server, and a quorum has not yet renewed it.</summary>
    public bool IsInDoubt => _requestedRound is not null;

    /// <returns>Whether this server remains the leader.</returns>
    public bool Tick()
    {
        // Ticks normally come many times per lease, so a long gap means a stall. A stall of two election timeouts gets
        // no grace period. By then every running follower has started an election, and sessions need the TTL reset that
        // a new election brings.
        var (gap, options) = (core.Now - _tickedAt, core.Options);
        _tickedAt = core.Now;
        if (!IsInDoubt && gap > options.LeaderLease / 2 && gap < options.ElectionTimeout * 2)
        {
            _responsesDueAt = core.Now + options.LeaderLease;
        }

        if (!IsInDoubt && IsMajorityResponding())
        {
            return true;
        }

        _requestedRound ??= reads.RequestRound();
        if (core.Now < _responsesDueAt)
        {
            return true;
        }

        core.Effects.BlockingFollower = followers
            .Where(it => IsResponding(it.Value) && !Counts(it.Value))
            .Select(static it => (ServerId?)it.Key)
            .FirstOrDefault();
        return false;
    }

    /// <summary>Called when a follower has responded to a heartbeat.</summary>
    public void RecordResponse()
    {
        if (_requestedRound is { } requested && reads.ConfirmedRound(followers) >= requested)
        {
            (_requestedRound, _responsesDueAt) = (null, default);
        }
    }

    private bool IsMajorityResponding() =>
        core.Now < core.LeaseHoldsUntil
        || CommitRule.IsMajority(core.Configuration, id => id == core.Self || Counts(followers[id]));

    /// <summary>
    /// A follower does not count while it holds a restore that this leader cannot replace yet. A leader that needs such
    /// followers for its quorum can never commit, so it steps down. Such a follower can be elected only by a majority
    /// that has no entries of a later term.
    /// </summary>
    private bool Counts(Progress follower) =>
        IsResponding(follower) && (follower.ContradictedTerm is not { } term || term < core.Log.TermAt(core.Commit));

    private bool IsResponding(Progress follower) => core.Now - follower.LastResponse < core.Options.LeaderLease;
}
