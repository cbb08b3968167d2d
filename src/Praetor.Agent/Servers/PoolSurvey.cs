namespace Praetor.Agent.Servers;

/// <summary>What a client agent has observed about the Raft clusters in its gossip pool in one round.</summary>
/// <param name="Own">The agent's own cluster, or null for a new agent.</param>
/// <param name="Others">The other clusters that have a live server.</param>
internal sealed record PoolSurvey(SeenCluster? Own, IReadOnlyList<SeenCluster> Others);

/// <summary>What the servers of one cluster have reported.</summary>
internal sealed record SeenCluster(UsedCluster Cluster, ClusterCondition Condition)
{
    /// <summary>The number of Raft peers, if no server has said which of them vote.</summary>
    public int Voters { get; init; } = Cluster.Peers.Count;

    /// <summary>The index of the last log entry.</summary>
    public ulong Index { get; init; }

    /// <summary>Whether the agent was told to join one of the servers.</summary>
    public bool IsJoined { get; init; }

    public bool HasLeader => Condition == ClusterCondition.HasLeader;
}

internal enum ClusterCondition
{
    /// <summary>No server of the cluster is alive in the gossip pool, and none of its failed servers responds.</summary>
    Gone,

    /// <summary>A server is alive, but no leader was reported.</summary>
    Alive,
    HasLeader,
}
