using System.Diagnostics.Metrics;
using Praetor.Consensus.Driver;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Server.Autopilot;

namespace Praetor.Server.RaftPeers;

/// <summary>Reports the numbers of members, the leadership and autopilot's health.</summary>
internal sealed class MemberMetrics
{
    private readonly GossipPool _lan;
    private readonly KeyValuePair<string, object?> _datacenter;

    public MemberMetrics(Meter meter, RaftNode raft, GossipPool lan, AutopilotDuty autopilot, string datacenter)
    {
        (_lan, _datacenter) = (lan, KeyValuePair.Create<string, object?>("datacenter", datacenter));
        meter.CreateObservableGauge(
            "members.clients",
            () => CountMembers(MemberRoles.Client),
            unit: null,
            "Client agents that are alive"
        );
        meter.CreateObservableGauge(
            "members.servers",
            () => CountMembers(MemberRoles.Server),
            unit: null,
            "Servers that are alive"
        );
        meter.CreateObservableGauge(
            "server.isLeader",
            () => raft.View.IsLeader ? 1L : 0,
            unit: null,
            "1 if this server is the leader, otherwise 0"
        );
        // Only the leader has values for the two autopilot gauges.
        meter.CreateObservableGauge(
            "autopilot.healthy",
            () => autopilot.Health is { } health ? (health.IsHealthy ? 1 : 0) : double.NaN,
            unit: null,
            "1 if all servers are healthy, otherwise 0. Servers other than the leader report NaN"
        );
        meter.CreateObservableGauge(
            "autopilot.failure_tolerance",
            () => autopilot.Health?.FailureTolerance ?? double.NaN,
            unit: null,
            "How many healthy servers can fail without the loss of quorum. Servers other than the leader report NaN"
        );
    }

    private Measurement<long> CountMembers(string role) =>
        new(
            _lan.View.Members.Count(member =>
                member.Status == MemberStatus.Alive && member.Tags.GetValueOrDefault("role") == role
            ),
            _datacenter
        );
}
