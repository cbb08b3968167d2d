using Praetor.Consensus;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Serf;
using Praetor.Model.Operations;
using Praetor.Server.RaftPeers;

namespace Praetor.Server.Autopilot;

/// <summary>The input of one autopilot round.</summary>
internal sealed record AutopilotInput
{
    public required AutopilotConfig Config { get; init; }

    /// <summary>The current Raft configuration.</summary>
    public required ServerConfiguration RaftPeers { get; init; }

    /// <summary>This server, which is the leader.</summary>
    public required ServerId Leader { get; init; }

    /// <summary>The servers of the datacenter in the LAN pool.</summary>
    public required IReadOnlyList<GossipServer> Members { get; init; }

    /// <summary>The servers that responded in this round, always including the leader.</summary>
    public required IReadOnlyDictionary<ServerId, RaftProgress> Progress { get; init; }

    /// <summary>
    /// The index at which the cluster version was last lowered. A server must have this entry before it votes, because
    /// a new leader may send earlier entries to a voter.
    /// </summary>
    public ulong ReplayFloor { get; init; }

    /// <summary>How long this server has led.</summary>
    public required TimeSpan Led { get; init; }

    /// <summary>The time on the monotonic clock.</summary>
    public required TimeSpan Now { get; init; }

    /// <summary>The time on the wall clock.</summary>
    public required GoTime Date { get; init; }
}

/// <summary>The rules of autopilot: which servers are healthy, which may vote, and which are removed. Pure.</summary>
internal static class AutopilotRules
{
    // The heartbeat interval at the highest raft_multiplier.
    private static readonly TimeSpan HeartbeatIntervalMax = TimeSpan.FromSeconds(1);

    /// <summary>Computes the current health of the Raft peers.</summary>
    /// <param name="input">The input of this round.</param>
    /// <param name="before">
    /// The previous result, which says since when each server has been stable. Null in the first round.
    /// </param>
    public static ClusterHealth Health(AutopilotInput input, ClusterHealth? before) =>
        new(input.Leader, [.. input.RaftPeers.Servers.Select(server => Health(input, server, before))]);

    /// <summary>
    /// Returns the servers to promote or demote. A non-voter is promoted once it has been healthy for the stabilization
    /// time. A read replica is demoted.
    /// </summary>
    public static IReadOnlyList<RaftServer> Suffrages(AutopilotInput input, ClusterHealth health)
    {
        // A new leader cannot have observed any server for the whole stabilization time, so it skips the wait. The
        // first servers of a new cluster therefore vote at once.
        var stabilization = input.Config.ServerStabilizationTime.ToTimeSpan();
        var needed = input.Led < stabilization ? TimeSpan.Zero : stabilization;
        return
        [
            .. from it in health.Servers
            let isReplica = it.Member?.Server.IsReadReplica == true
            let isStable = it.IsHealthy && input.Now - it.Since >= needed && it.Progress.LastIndex >= input.ReplayFloor
            let changes = it.IsVoter ? isReplica && it.Server.Id != input.Leader : !isReplica && isStable
            where changes
            select it.Server with
            {
                Suffrage = it.IsVoter ? Suffrage.NonVoter : Suffrage.Voter,
            },
        ];
    }

    /// <summary>
    /// Returns the dead servers to remove. A server is dead if gossip reports it as failed, or if it is unknown to
    /// gossip and does not respond. At least <see cref="AutopilotConfig.MinQuorum"/> voters remain, and fewer than half
    /// of the voters are removed at once. No voter is removed if the healthy voters could not commit the change,
    /// because the cluster would ignore a returning server that it needs.
    /// </summary>
    public static IReadOnlyList<ServerHealth> Dead(AutopilotInput input, ClusterHealth health)
    {
        if (!input.Config.CleanupDeadServers)
        {
            return [];
        }

        var dead = health.Servers.Where(it => it.Server.Id != input.Leader && IsDead(input, it)).ToList();
        var voters = health.Servers.Count(static it => it.IsVoter);
        var canCommit = health.Servers.Count(static it => it.IsVoter && it.IsHealthy) >= (voters - 1) / 2 + 1;
        var removableMax = canCommit
            ? Math.Min((voters - 1) / 2, voters - Math.Max(1, int.CreateSaturating(input.Config.MinQuorum)))
            : 0;
        return
        [
            .. dead.Where(static it => !it.IsVoter),
            .. dead.Where(static it => it.IsVoter).Take((int)Math.Max(0, removableMax)),
        ];
    }

    private static bool IsDead(AutopilotInput input, ServerHealth health) =>
        health.Member is { } member
            ? member.Status == MemberStatus.Failed
            // After all servers restart, a Raft peer may respond before gossip knows it.
            : !input.Progress.ContainsKey(health.Server.Id);

    private static ServerHealth Health(AutopilotInput input, RaftServer server, ClusterHealth? before)
    {
        var last = before?.Servers.FirstOrDefault(it => it.Server.Id == server.Id);
        var responded = input.Progress.TryGetValue(server.Id, out var progress);
        var member = FindMember(input.Members, server);
        var isHealthy = responded && member is { IsAlive: true } && IsCurrent(input, progress);
        // As in Consul, the timestamp does not change when a server becomes unhealthy.
        var isSame = last is not null && (last.IsHealthy || !isHealthy);
        return new ServerHealth
        {
            Server = server,
            Member = member,
            Progress = responded ? progress : last?.Progress ?? default,
            IsHealthy = isHealthy,
            Since = isSame ? last!.Since : input.Now, // isSame implies that last is not null.
            StableSince = isSame ? last!.StableSince : input.Date, // isSame implies that last is not null.
        };
    }

    private static bool IsCurrent(AutopilotInput input, RaftProgress progress)
    {
        var leader = input.Progress[input.Leader];
        // The round's heartbeat waits only for a quorum. A slower follower can report just before that heartbeat
        // arrives, and its last contact is then a full heartbeat interval old.
        return progress.LastContact is { } contact
            && contact.ToTimeSpan() - HeartbeatIntervalMax <= input.Config.LastContactThreshold.ToTimeSpan()
            && progress.LastTerm == leader.LastTerm
            && leader.LastIndex - Math.Min(progress.LastIndex, leader.LastIndex) <= input.Config.MaxTrailingLogs;
    }

    /// <summary>
    /// Finds the member with the server's ID. Prefers an alive member, and then the member at the server's address.
    /// </summary>
    private static GossipServer? FindMember(IReadOnlyList<GossipServer> members, RaftServer server) =>
        members.Where(it => it.Id == server.Id).MaxBy(it => (it.IsAlive, it.Address == server.Address));
}
