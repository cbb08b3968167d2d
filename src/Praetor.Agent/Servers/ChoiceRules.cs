using static Praetor.Agent.Servers.ChoiceState;

namespace Praetor.Agent.Servers;

/// <summary>
/// Decides which Raft cluster a client agent uses. The numbers in the comments refer to the rules in
/// docs/decisions/0022-a-raft-cluster-id.md. Pure.
/// </summary>
/// <param name="enforcesAcls">Whether the agent's own configuration enables ACLs.</param>
internal sealed class ChoiceRules(bool enforcesAcls)
{
    /// <summary>Longer than an election with the highest <c>raft_multiplier</c>, and than the restart of a server.</summary>
    public static readonly TimeSpan LeaderlessMax = TimeSpan.FromSeconds(30);

    // Long enough for an operator to notice and repair an accident.
    private static readonly TimeSpan AbsenceMax = TimeSpan.FromHours(1);

    // Long enough for all servers to boot after a power cut.
    private static readonly TimeSpan Trial = TimeSpan.FromMinutes(10);

    // More clusters than accidents leave in one pool. At this limit, the agent forgets the one that it saw longest ago.
    private const int RivalsMax = 16;

    public ChoiceState Step(ChoiceState state, PoolSurvey survey, TimeSpan now)
    {
        var leading = survey.Others.Where(static it => it.HasLeader).ToList();
        if (state is not Settled settled || survey.Own is not { } seen)
        {
            // Rule 6: the first choice.
            return FindBest(leading) is { } first ? new Home(new(first.Cluster) { TrialEnd = now + Trial }) : state;
        }

        // Rule 4. An agent that enforces no ACLs loses nothing by returning to its own cluster without ACLs.
        var own = Remember(settled, seen, leading, now);
        var needsAcls = own.Cluster.HasAcls || (enforcesAcls && settled is Away { Other.HasAcls: true });
        var allowed = leading.FindAll(it => it.Cluster.HasAcls || !needsAcls);
        var mayReturn = own.Cluster.HasAcls || !needsAcls;

        // Rule 6: the correction. A cluster whose origin is unknown may be a copy.
        var larger = allowed.Where(it =>
            it.Voters > seen.Voters && it.Cluster.Origin is not null && !it.Cluster.HasSameOrigin(own.Cluster)
        );
        if (now < own.TrialEnd && FindBest(larger) is { } better)
        {
            return Adopt(own, better.Cluster);
        }

        // Rule 1.
        if (seen.HasLeader && mayReturn)
        {
            return new Home(own);
        }

        // Rules 2 and 3. An agent that sees no other cluster does not ask for the leader, so that time does not count.
        var isOwnAlive = seen.Condition != ClusterCondition.Gone && mayReturn;
        var target = FindTarget(own.Cluster, isOwnAlive, allowed);
        return settled switch
        {
            Away away => StepAway(away with { Own = own, SurveyedAt = now }, survey, target),
            _ when survey.Others.Count == 0 => new Home(own),
            Leaderless { Since: var since } when now - since >= LeaderlessMax && target is not null => Visit(
                own,
                target,
                now
            ),
            Leaderless leaderless => leaderless with { Own = own },
            _ => new Leaderless(own, now),
        };
    }

    private static SeenCluster? FindBest(IEnumerable<SeenCluster> clusters) =>
        clusters.MaxBy(static it => (it.Voters, it.IsJoined, it.Cluster.HasAcls, it.Index));

    private static OwnCluster Remember(Settled state, SeenCluster seen, List<SeenCluster> leading, TimeSpan now)
    {
        var rivals = seen.HasLeader ? leading.Select(static it => it.Cluster.Key) : [];
        var absence = state.Own.Absence + (state is Away away ? now - away.SurveyedAt : TimeSpan.Zero);
        return state.Own with
        {
            Cluster = seen.Cluster,
            Rivals = [.. rivals.Union(state.Own.Rivals).Take(RivalsMax)],
            Absence = seen.Condition == ClusterCondition.Gone ? absence : TimeSpan.Zero,
        };
    }

    /// <summary>Rule 3. If several clusters qualify equally, agents could choose differently, so none qualifies.</summary>
    private static UsedCluster? FindTarget(UsedCluster own, bool isOwnAlive, List<SeenCluster> allowed)
    {
        var copies = allowed.FindAll(it => it.Cluster.HasSameOrigin(own));
        return (isOwnAlive || copies.Count > 0 ? copies : allowed) is [var only] ? only.Cluster : null;
    }

    private static ChoiceState StepAway(Away away, PoolSurvey survey, UsedCluster? target)
    {
        var (own, now) = (away.Own, away.SurveyedAt);
        var current = survey.Others.FirstOrDefault(it => it.HasLeader && it.Cluster.Id == away.Other.Id)?.Cluster;
        var other = current is null ? away.Other : current with { Origin = current.Origin ?? away.Other.Origin };
        var isCopy = other.HasSameOrigin(own.Cluster);

        // Rule 2 protects the visited cluster too, except against a copy of the agent's own cluster.
        var hasFailed = current is null && now - away.LeaderSeenAt >= LeaderlessMax;
        if (target is not null && (hasFailed || (!isCopy && target.HasSameOrigin(own.Cluster))))
        {
            return Visit(own, target, now);
        }

        // Rule 4 holds for the whole visit. Rule 3 does not, or one old server could take all agents from a rebuilt cluster.
        if (own.Cluster.HasAcls && !other.HasAcls)
        {
            return new Leaderless(own, now);
        }

        return current is null ? away : Visit(own, other, now);
    }

    /// <summary>Uses a cluster that has a leader, and applies rule 5.</summary>
    private static ChoiceState Visit(OwnCluster own, UsedCluster other, TimeSpan now) =>
        (other.HasSameOrigin(own.Cluster) && !own.Rivals.Contains(other.Key)) || own.Absence >= AbsenceMax
            ? Adopt(own, other)
            : new Away(own, other, LeaderSeenAt: now, SurveyedAt: now);

    private static Home Adopt(OwnCluster former, UsedCluster cluster) =>
        new(new(cluster) { TrialEnd = former.TrialEnd });
}
