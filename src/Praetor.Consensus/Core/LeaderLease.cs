namespace Praetor.Consensus.Core;

/// <summary>Decides whether a leader still reaches a majority, and must step down otherwise (thesis, 6.2).</summary>
/// <remarks>
/// A leader whose own process stood still has heard no answers because it has sent no heartbeats. Stepping down would
/// cost an election timeout, although the followers still wait for it. So it asks them once more. It cannot know
/// whether they have elected another, so it answers no reads until a majority has answered a heartbeat from after the
/// stall: answers from before it may still be in its sockets.
/// </remarks>
internal sealed class LeaderLease(RaftCore core, LeaderReads reads, IReadOnlyDictionary<ServerId, Progress> followers)
{
    private TimeSpan _tickedAt = core.Now;

    // After a stall: until when the followers may take to answer, and the round of heartbeats that they must answer.
    private TimeSpan _responsesDueAt;
    private ulong? _requestedRound;

    /// <summary>The lease has run out during a stall of this server, and the followers are being asked.</summary>
    public bool IsInDoubt => _requestedRound is not null;

    /// <returns>Whether this server goes on leading.</returns>
    public bool Tick()
    {
        // Ticks are a small part of a lease apart. After two election timeouts every follower that runs has campaigned,
        // and sessions need the new time to live that an election gives them.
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

    /// <summary>A follower has answered a heartbeat.</summary>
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
    /// Followers with a restore that this leader cannot replace yet do not count. If it needs them for a majority, it
    /// can never commit, and makes room for one of them. That one is elected only by a majority without entries of a
    /// later term.
    /// </summary>
    private bool Counts(Progress follower) =>
        IsResponding(follower) && (follower.ContradictedTerm is not { } term || term < core.Log.TermAt(core.Commit));

    private bool IsResponding(Progress follower) => core.Now - follower.LastResponse < core.Options.LeaderLease;
}
