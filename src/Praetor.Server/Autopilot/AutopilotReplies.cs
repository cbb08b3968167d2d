using Praetor.Foundation.Text;
using Praetor.Gossip.Serf;
using Praetor.Model.Operations;
using Praetor.State;

namespace Praetor.Server.Autopilot;

/// <summary>Converts autopilot's health report to RPC replies.</summary>
internal static class AutopilotReplies
{
    private const int RaftVersion = 3;

    /// <summary>The reply of <c>Operator.ServerHealth</c>.</summary>
    public static ServerHealthReply Health(ClusterHealth health) =>
        new()
        {
            Healthy = health.IsHealthy,
            FailureTolerance = health.FailureTolerance,
            Servers =
            [
                .. health.Servers.Select(it => new ServerHealthEntry
                {
                    ID = it.Server.Id.Value,
                    Name = it.Member?.Name ?? "",
                    Address = it.Server.Address,
                    SerfStatus = (int)(it.Member?.Status ?? MemberStatus.None),
                    Version = it.Member?.Version ?? "",
                    Leader = it.Server.Id == health.Leader,
                    LastContact = it.Progress.LastContact ?? GoDuration.Zero,
                    LastTerm = it.Progress.LastTerm,
                    LastIndex = it.Progress.LastIndex,
                    Healthy = it.IsHealthy,
                    Voter = it.IsVoter,
                    StableSince = it.StableSince,
                }),
            ],
        };

    /// <summary>The reply of <c>Operator.AutopilotState</c>.</summary>
    /// <param name="health">Autopilot's health report.</param>
    /// <param name="state">Has the metadata of the nodes.</param>
    public static AutopilotState State(ClusterHealth health, StateView state) =>
        new()
        {
            Healthy = health.IsHealthy,
            FailureTolerance = health.FailureTolerance,
            Servers = new SortedList<string, AutopilotServerState>(
                health.Servers.ToDictionary(static it => it.Server.Id.Value, it => State(health, it, state)),
                StringComparer.Ordinal
            ),
            Leader = health.Leader.Value,
            Voters = [.. health.Servers.Where(static it => it.IsVoter).Select(static it => it.Server.Id.Value)],
        };

    private static AutopilotServerState State(ClusterHealth health, ServerHealth it, StateView state) =>
        new()
        {
            Server = new AutopilotServer
            {
                ID = it.Server.Id.Value,
                Name = it.Member?.Name ?? "",
                Address = it.Server.Address,
                NodeStatus = StatusText(it.Member?.Status ?? MemberStatus.None),
                Version = it.Member?.Version ?? "",
                Meta = it.Member is { } member ? state.FindNodeByName(member.Name, peer: "")?.Meta : null,
                RaftVersion = RaftVersion,
                IsLeader = it.Server.Id == health.Leader,
                NodeType = it.Member?.Server.IsReadReplica == true ? "read-replica" : "voter",
            },
            State =
                it.Server.Id == health.Leader ? "leader"
                : it.IsVoter ? "voter"
                : "non-voter",
            Stats = new AutopilotServerStats
            {
                LastContact = it.Progress.LastContact ?? GoDuration.Zero,
                LastTerm = it.Progress.LastTerm,
                LastIndex = it.Progress.LastIndex,
            },
            Health = new AutopilotServerHealth { Healthy = it.IsHealthy, StableSince = it.StableSince },
        };

    private static string StatusText(MemberStatus status) =>
        status switch
        {
            MemberStatus.Alive => "alive",
            MemberStatus.Leaving => "leaving",
            MemberStatus.Left => "left",
            MemberStatus.Failed => "failed",
            _ => "none",
        };
}
