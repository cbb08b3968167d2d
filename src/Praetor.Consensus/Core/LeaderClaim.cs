namespace Praetor.Consensus.Core;

/// <summary>A server sends entries, heartbeats or a snapshot, and so claims to lead in a term.</summary>
/// <param name="From">The sender.</param>
/// <param name="Term">The term that it claims to lead in; not below this server's.</param>
internal readonly record struct LeaderClaim(ServerId From, Term Term)
{
    // An election takes milliseconds, so a group needs years for this many. A term near the largest number would end
    // all elections.
    private const ulong TermsAheadMax = 1UL << 32;

    public static bool IsTooFarAhead(Term term, Term own) =>
        term.Value > own.Value && term.Value - own.Value > TermsAheadMax;

    /// <summary>Why the claim cannot be true; null if it may be.</summary>
    /// <remarks>
    /// A leader that is not in the configuration cannot be refused in general: this server may lack the entry that
    /// added it (thesis, 4.1). It is refused while this server knows a leader of its group. If that leader is gone,
    /// this server forgets it within two election timeouts, and then accepts the new one.
    /// </remarks>
    /// <param name="group">The latest configuration of this server.</param>
    /// <param name="own">This server's term.</param>
    /// <param name="leader">The leader that this server knows, which may be itself.</param>
    public string? FaultOf(ServerConfiguration group, Term own, ServerId? leader)
    {
        if (IsTooFarAhead(Term, own))
        {
            return $"its term {Term} is too far ahead of this server's term {own}";
        }

        // A leader that is known by its address only, because the configuration does not have it yet, may come with its
        // ID next.
        if (leader is not { } known || known == From || group.Find(known) is null)
        {
            return null;
        }

        if (Term == own)
        {
            return $"it claims to be the leader in term {Term}, but {known} is the leader in that term";
        }

        if (group.Find(From) is null)
        {
            return $"it claims to be the leader in term {Term} but is not in the Raft configuration, and this server follows the leader {known}";
        }

        return null;
    }
}
