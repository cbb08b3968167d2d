using System.Diagnostics.Metrics;
using Praetor.Consensus.Driver;
using Praetor.State;

namespace Praetor.Server.PeerStreams;

/// <summary>Reports the stream of each active peering, on the leader.</summary>
internal static class StreamMetrics
{
    public static void Observe(Meter meter, StreamParts parts, RaftNode raft)
    {
        Add(
            "peering.healthy",
            "1 if the peering is healthy, and 0 otherwise. A peering is unhealthy until its stream first connects. "
                + "It is also unhealthy if the stream stays down, or an update stays rejected, for more than two minutes",
            status => status.IsHealthyAt(parts.Time.GetUtcNow()) ? 1 : 0
        );
        Add(
            "peering.exported_services",
            "Number of services that are exported to the peer",
            static status => status.Exported.Count
        );

        void Add(string name, string description, Func<PeerStreamStatus, double> value) =>
            meter.CreateObservableGauge(
                name,
                () => raft.View.IsLeader ? Measure(parts.Store.View(), parts.Statuses, value) : [],
                unit: null,
                description
            );
    }

    private static IEnumerable<Measurement<double>> Measure(
        StateView view,
        StreamStatuses statuses,
        Func<PeerStreamStatus, double> value
    ) =>
        from peering in view.Peerings(null).Value
        where peering.IsActive
        select new Measurement<double>(
            value(statuses.Get(peering.Id)),
            KeyValuePair.Create<string, object?>("peer_name", peering.Name),
            KeyValuePair.Create<string, object?>("peer_id", peering.Id)
        );
}
