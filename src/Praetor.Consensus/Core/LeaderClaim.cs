namespace Praetor.Consensus.Core;

/// <summary>The claim to be the leader, which a server makes by sending entries, heartbeats or a snapshot.</summary>
/// <param name="From">The sender.</param>
/// <param name="Term">The sender's term, which is at least this server's term.</param>
internal readonly record struct LeaderClaim(ServerId From, Term Term)
{
    // Elections take milliseconds, so a cluster needs years for this many. A term near the maximum value would prevent
    // all further elections.
    private const ulong TermsAheadMax = 1UL << 32;

    public static bool IsTooFarAhead(Term term, Term own) =>
        term.Value > own.Value && term.Value - own.Value > TermsAheadMax;

    /// <summary>Returns the reason why the claim is invalid, or null if it may be valid.</summary>
    /// <remarks>
    /// A leader may be missing from the configuration only because this server lacks the entry that added it (thesis,
    /// 4.1). Such a leader is therefore rejected only while this server knows a leader from its configuration. If the
    /// known leader is gone, this server forgets it within two election timeouts, and then accepts the new one.
    /// </remarks>
    /// <param name="raftPeers">The latest configuration of this server.</param>
    /// <param name="own">This server's term.</param>
    /// <param name="leader">The leader that this server knows, which may be itself.</param>
    public string? Validate(ServerConfiguration raftPeers, Term own, ServerId? leader)
    {
        if (IsTooFarAhead(Term, own))
        {
            return $"its term {Term} is too far ahead of this server's term {own}";
        }

        // A leader that is not in the configuration yet may be known only by its address. Its next message may carry
        // its ID.
        if (leader is not { } known || known == From || raftPeers.Find(known) is null)
        {
            return null;
        }

        if (Term == own)
        {
            return $"it claims to be the leader in term {Term}, but {known} is the leader in that term";
        }

        if (raftPeers.Find(From) is null)
        {
            return $"it claims to be the leader in term {Term} but is not in the Raft configuration, and this server follows the leader {known}";
        }

        return null;
    }
}
