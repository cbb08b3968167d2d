using Praetor.Consensus;
using Praetor.Model.Operations;

namespace Praetor.Server.Probing;

/// <summary>Decides what a server does about a lasting fault that it has found in itself. Pure.</summary>
internal sealed class SelfProbeCore
{
    // An election with default settings is shorter, and gossip needs less time to notice servers that have died.
    private static readonly TimeSpan LastingMin = TimeSpan.FromSeconds(15);

    // One repeated probe times out just after this time. A session of 15 seconds must survive it and the election.
    private static readonly TimeSpan UnreachableMin = TimeSpan.FromSeconds(7);

    // Any two majorities share a voter, so this pause of each voter also limits the whole cluster.
    private static readonly TimeSpan ObjectionPause = TimeSpan.FromMinutes(5);

    // A shorter recovery belongs to the same fault, so that a server that flaps does not close its streams repeatedly.
    private static readonly TimeSpan RecoveryMin = TimeSpan.FromMinutes(1);

    private TimeSpan? _failedAt;
    private (Term Term, TimeSpan Since)? _unreachable;
    private (Term Term, TimeSpan At)? _objected;

    /// <summary>When the current series of failed probes began; null if the last probe has passed.</summary>
    public TimeSpan? FailingSince { get; private set; }

    /// <summary>Whether this server has a lasting fault while the other servers work.</summary>
    public bool IsUseless { get; private set; }

    /// <summary>The term whose leader this server asks to step down, or null.</summary>
    public Term? Objection { get; private set; }

    /// <param name="fault">This server's own fault, or null.</param>
    /// <param name="term">The current Raft term.</param>
    /// <param name="others">What this server knows about the other voters.</param>
    public void Step(string? fault, Term term, OtherVoters others, TimeSpan now)
    {
        FailingSince = fault is null ? null : FailingSince ?? now;
        _failedAt = fault is null ? _failedAt : now;
        IsUseless = IsUseless ? now - _failedAt < RecoveryMin : now - FailingSince >= LastingMin && others.MayWork;

        if (fault != ServerFaults.LeaderUnreachable)
        {
            _unreachable = null;
        }
        else if (_unreachable?.Term != term)
        {
            _unreachable = (term, now);
        }

        var mayObject = _objected is not var (earlier, at) || earlier == term || now - at >= ObjectionPause;
        var objects = mayObject && now - _unreachable?.Since >= UnreachableMin && others.AgreeAgainstLeader;
        Objection = objects ? term : null;
        _objected = objects ? (term, now) : _objected;
    }
}

/// <summary>What a server knows about the other voters of its cluster. Pure.</summary>
/// <param name="Faults">For each other voter that gossip reports as alive, the fault of its last probe or null.</param>
/// <param name="Quorum">The size of a majority of all voters.</param>
/// <param name="HasOldVoter">Whether a voter may run Consul or 1.0.0-rc.2.</param>
internal sealed record OtherVoters(IReadOnlyList<string?> Faults, int Quorum, bool HasOldVoter)
{
    /// <summary>
    /// Whether a quorum may work without this server. A server that is cut off gets no response, and has only gossip's
    /// word that the other servers are alive.
    /// </summary>
    public bool MayWork => Faults.Count(static it => it is null or ServerFaults.NoResponse) >= Quorum;

    /// <summary>Whether this server reaches enough voters that cannot call the leader to form a majority with them.</summary>
    public bool AgreeAgainstLeader =>
        !HasOldVoter && 1 + Faults.Count(static it => it == ServerFaults.LeaderUnreachable) >= Quorum;
}
