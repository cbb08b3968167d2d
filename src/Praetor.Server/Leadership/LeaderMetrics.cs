using System.Diagnostics.Metrics;
using Praetor.Foundation.Diagnostics;

namespace Praetor.Server.Leadership;

/// <summary>Measures the leader's tasks. From any thread.</summary>
internal sealed class LeaderMetrics
{
    private readonly TimeProvider _time;
    private readonly Histogram<double> _barrier;
    private readonly Histogram<double> _reconciliation;
    private readonly Histogram<double> _memberReconciliation;
    private readonly Histogram<double> _tombstones;
    private readonly Histogram<double> _invalidation;
    private readonly Histogram<double> _contact;
    private int _sessions;

    public LeaderMetrics(Meter meter, TimeProvider time)
    {
        _time = time;
        _barrier = Create("leader.barrier", "How long a new leader took to apply what earlier leaders had committed");
        _reconciliation = Create(
            "leader.reconcile",
            "How long it took to reconcile the gossip members with the catalog"
        );
        _memberReconciliation = Create(
            "leader.reconcileMember",
            "How long it took to reconcile one gossip member with the catalog"
        );
        _tombstones = Create("leader.reapTombstones", "How long it took to remove expired KV tombstones");
        _invalidation = Create(
            "session_ttl.invalidate",
            "How long it took to invalidate a session whose TTL had expired"
        );
        _contact = Create(
            "raft.leader.lastContact",
            "Time since a follower's last contact with the leader, measured right after a heartbeat"
        );
        meter.CreateObservableGauge(
            "session_ttl.active",
            () => (long)Volatile.Read(ref _sessions),
            "{session}",
            "Sessions with a TTL that the leader is tracking"
        );

        Histogram<double> Create(string name, string description) =>
            meter.CreateHistogram<double>(name, "s", description);
    }

    public TimedSection Barrier() => new(_barrier, _time);

    public TimedSection Reconciliation() => new(_reconciliation, _time);

    public TimedSection MemberReconciliation() => new(_memberReconciliation, _time);

    public TimedSection TombstoneRemoval() => new(_tombstones, _time);

    public TimedSection SessionInvalidation() => new(_invalidation, _time);

    /// <param name="lastContact">
    /// The time since the follower's last contact with the leader, or null if that is unknown.
    /// </param>
    public void FollowerResponded(TimeSpan? lastContact)
    {
        if (lastContact is { } contact)
        {
            _contact.Record(contact.TotalSeconds);
        }
    }

    public void SessionsTimed(int count) => Volatile.Write(ref _sessions, count);
}
