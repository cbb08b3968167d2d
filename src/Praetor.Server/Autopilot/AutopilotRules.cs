using Praetor.Consensus;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Serf;
using Praetor.Model.Operations;
using Praetor.Server.Group;

namespace Praetor.Server.Autopilot;

/// <summary>What is known at the beginning of a round of autopilot.</summary>
internal sealed record AutopilotInput
{
    /// <summary>The configuration of autopilot.</summary>
    public required AutopilotConfig Config { get; init; }

    /// <summary>The servers of the Raft group.</summary>
    public required ServerConfiguration Group { get; init; }

    /// <summary>This server, which leads.</summary>
    public required ServerId Leader { get; init; }

    /// <summary>The servers of the datacenter in the LAN pool.</summary>
    public required IReadOnlyList<GroupMember> Members { get; init; }

    /// <summary>The servers that answered in this round; the leader is always among them.</summary>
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
    // With the highest raft_multiplier.
    private static readonly TimeSpan HeartbeatIntervalMax = TimeSpan.FromSeconds(1);

    /// <summary>The health of the group now.</summary>
    /// <param name="input">What is known.</param>
    /// <param name="before">
    /// The last result, from which a server keeps the time since when it is stable; null in the first round.
    /// </param>
    public static GroupHealth Health(AutopilotInput input, GroupHealth? before) =>
        new(input.Leader, [.. input.Group.Servers.Select(server => Health(input, server, before))]);

    /// <summary>
    /// The servers whose vote changes: a non-voter that has been healthy for the stabilization time gets one, and a
    /// read replica has none.
    /// </summary>
    public static IReadOnlyList<RaftServer> Suffrages(AutopilotInput input, GroupHealth health)
    {
        // A leader that has not led for that long cannot have seen any server be stable: the first servers of a new
        // group vote at once.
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
    /// The servers that are dead and are removed: those that failed by gossip, and those that gossip does not know and
    /// that do not answer. No voter is removed if fewer than <see cref="AutopilotConfig.MinQuorum"/> voters would be
    /// left, and never half of the voters at once. Nor is one if the healthy voters could not commit that: the removed
    /// server would be ignored when it comes back, although the group needs it.
    /// </summary>
    public static IReadOnlyList<ServerHealth> Dead(AutopilotInput input, GroupHealth health)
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
            // After a restart of all servers, Raft may have found the others before gossip has.
            : !input.Progress.ContainsKey(health.Server.Id);

    private static ServerHealth Health(AutopilotInput input, RaftServer server, GroupHealth? before)
    {
        var last = before?.Servers.FirstOrDefault(it => it.Server.Id == server.Id);
        var responded = input.Progress.TryGetValue(server.Id, out var progress);
        var member = MemberOf(input.Members, server);
        var isHealthy = responded && member is { IsAlive: true } && IsCurrent(input, progress);
        // A server that fails keeps the time, as Consul shows it.
        var isSame = last is not null && (last.IsHealthy || !isHealthy);
        return new ServerHealth
        {
            Server = server,
            Member = member,
            Progress = responded ? progress : last?.Progress ?? default,
            IsHealthy = isHealthy,
            Since = isSame ? last!.Since : input.Now, // There is a last one.
            StableSince = isSame ? last!.StableSince : input.Date, // The same.
        };
    }

    private static bool IsCurrent(AutopilotInput input, RaftProgress progress)
    {
        var leader = input.Progress[input.Leader];
        // The only voter confirms a read by itself, so the round has sent no heartbeat, and the last contact is a
        // regular one.
        var pause = input.Group.VoterCount == 1 ? HeartbeatIntervalMax : TimeSpan.Zero;
        return progress.LastContact is { } contact
            && contact.ToTimeSpan() - pause <= input.Config.LastContactThreshold.ToTimeSpan()
            && progress.LastTerm == leader.LastTerm
            && progress.LastIndex + input.Config.MaxTrailingLogs >= leader.LastIndex;
    }

    /// <summary>
    /// The member with the server's ID. Of several, a living one, and of those the one at the server's address.
    /// </summary>
    private static GroupMember? MemberOf(IReadOnlyList<GroupMember> members, RaftServer server) =>
        members.Where(it => it.Id == server.Id).MaxBy(it => (it.IsAlive, it.Address == server.Address));
}
