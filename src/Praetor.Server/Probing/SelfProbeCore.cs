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

    private State _state = State.Working;
    private TimeSpan _stateSince;
    private (Term Term, TimeSpan Since)? _unreachable;
    private (Term Term, TimeSpan At)? _objected;

    /// <summary>When the current series of failed probes began; null if the last probe has passed.</summary>
    public TimeSpan? FailingSince => _state is State.Failing or State.Useless ? _stateSince : null;

    /// <summary>Whether this server has, or has just had, a lasting fault while the other servers work.</summary>
    public bool IsUseless => _state is State.Useless or State.Recovering;

    /// <summary>The term whose leader this server asks to step down, or null.</summary>
    public Term? Objection { get; private set; }

    /// <param name="fault">The result of this server's probe of itself.</param>
    /// <param name="term">The current Raft term.</param>
    /// <param name="others">What this server knows about the other voters.</param>
    public void Step(ServerFault fault, Term term, OtherVoters others, TimeSpan now)
    {
        (_state, _stateSince) = Advance(hasFault: fault != ServerFault.None, others, now);
        Objection = Objects(fault, term, others, now) ? term : null;
        if (Objection is not null)
        {
            _objected = (term, now);
        }
    }

    private (State, TimeSpan Since) Advance(bool hasFault, OtherVoters others, TimeSpan now) =>
        (_state, hasFault) switch
        {
            (State.Working, true) => (State.Failing, now),
            (State.Failing, false) => (State.Working, now),
            (State.Failing, true) when now - _stateSince >= LastingMin && others.MayWork => (
                State.Useless,
                _stateSince
            ),
            (State.Useless, false) => (State.Recovering, now),
            (State.Recovering, true) => (State.Useless, now),
            (State.Recovering, false) when now - _stateSince >= RecoveryMin => (State.Working, now),
            _ => (_state, _stateSince),
        };

    private bool Objects(ServerFault fault, Term term, OtherVoters others, TimeSpan now)
    {
        if (fault != ServerFault.LeaderUnreachable)
        {
            _unreachable = null;
            return false;
        }

        var since = _unreachable is { } earlier && earlier.Term == term ? earlier.Since : now;
        _unreachable = (term, since);
        var isPaused = _objected is { } last && last.Term != term && now - last.At < ObjectionPause;
        return !isPaused && now - since >= UnreachableMin && others.AgreeAgainstLeader;
    }

    private enum State
    {
        Working,

        /// <summary>The server has a fault, which is still short or which the other servers have too.</summary>
        Failing,

        /// <summary>The fault has lasted while a quorum may work without this server.</summary>
        Useless,

        /// <summary>The server works again, but another failure would still belong to the same fault.</summary>
        Recovering,
    }
}

/// <summary>What a server knows about the other voters of its cluster. Pure.</summary>
/// <param name="Faults">For each other voter that gossip reports as alive, the result of its last probe.</param>
/// <param name="Quorum">The size of a majority of all voters.</param>
/// <param name="HasConsulVoter">Whether a voter runs Consul, which cannot object, or is unknown to gossip.</param>
internal sealed record OtherVoters(IReadOnlyList<ServerFault> Faults, int Quorum, bool HasConsulVoter)
{
    /// <summary>
    /// Whether a quorum may work without this server. A server that is cut off gets no response, and has only gossip's
    /// word that the other servers are alive.
    /// </summary>
    public bool MayWork => Faults.Count(static it => it is ServerFault.None or ServerFault.NoResponse) >= Quorum;

    /// <summary>Whether this server reaches enough voters that cannot call the leader to form a majority with them.</summary>
    public bool AgreeAgainstLeader =>
        !HasConsulVoter && 1 + Faults.Count(static it => it == ServerFault.LeaderUnreachable) >= Quorum;
}
