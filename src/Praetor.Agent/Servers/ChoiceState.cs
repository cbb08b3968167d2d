namespace Praetor.Agent.Servers;

/// <summary>Where a client agent stands in its choice of a Raft cluster. Times are measured from the agent's start. Pure.</summary>
internal abstract record ChoiceState
{
    /// <summary>The cluster that gets the agent's requests, or null for a new agent.</summary>
    public abstract UsedCluster? Used { get; }

    /// <summary>The agent has no saved cluster, and has not found a leader yet.</summary>
    internal sealed record New : ChoiceState
    {
        public override UsedCluster? Used => null;
    }

    /// <summary>The agent has a cluster of its own.</summary>
    internal abstract record Settled(OwnCluster Own) : ChoiceState
    {
        public override UsedCluster Used => Own.Cluster;
    }

    /// <summary>The agent uses its own cluster, which has a leader or is the only cluster in the gossip pool.</summary>
    internal sealed record Home(OwnCluster Own) : Settled(Own);

    /// <summary>The agent still uses its own cluster, which has had no leader beside another cluster.</summary>
    internal sealed record Leaderless(OwnCluster Own, TimeSpan Since) : Settled(Own);

    /// <summary>The agent uses another cluster, and waits for its own cluster to return.</summary>
    /// <param name="LeaderSeenAt">When the other cluster last had a leader.</param>
    /// <param name="SurveyedAt">The time of the last survey.</param>
    internal sealed record Away(OwnCluster Own, UsedCluster Other, TimeSpan LeaderSeenAt, TimeSpan SurveyedAt)
        : Settled(Own)
    {
        public override UsedCluster Used => Other;
    }
}
