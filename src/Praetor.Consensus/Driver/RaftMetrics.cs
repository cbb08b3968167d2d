using System.Diagnostics.Metrics;
using Praetor.Foundation.Diagnostics;

namespace Praetor.Consensus.Driver;

/// <summary>
/// Records the Raft metrics. Only the apply loop calls <see cref="Applied"/>, and only the core loop calls
/// <see cref="CoreBusy"/>. Any thread may call the other methods.
/// </summary>
internal sealed class RaftMetrics : IDisposable
{
    private readonly Meter _meter;
    private readonly TimeProvider _time;
    private readonly Counter<long> _accepted;
    private readonly Gauge<long> _acceptedAtOnce;
    private readonly Counter<long> _barriers;
    private readonly Counter<long> _reads;
    private readonly Histogram<double> _writeTime;
    private readonly Histogram<double> _commitTime;
    private readonly Gauge<long> _committedAtOnce;
    private readonly Histogram<double> _handOverTime;
    private readonly Histogram<double> _applyTime;
    private readonly Counter<long> _applied;
    private readonly Counter<double> _coreBusy;
    private readonly LoopSaturation _coreSaturation;
    private readonly LoopSaturation _applySaturation;
    private readonly Histogram<double> _snapshotTime;
    private readonly Histogram<double> _installTime;
    private readonly Gauge<double> _restoreTime;
    private readonly Counter<long> _followed;
    private readonly Counter<long> _campaigned;
    private readonly Counter<long> _led;
    private readonly Counter<long> _leaderMissed;

    /// <param name="meters">Null: the meter belongs to no factory.</param>
    /// <param name="time">For durations.</param>
    public RaftMetrics(IMeterFactory? meters, TimeProvider time)
    {
        const string Name = "praetor.raft";
        (_meter, _time) = (meters?.Create(Name) ?? new Meter(Name), time);
        _accepted = Count("raft.apply", "Raft log entries that this server accepted as the leader");
        _acceptedAtOnce = Level("raft.leader.dispatchNumLogs", "Entries in the last batch that the leader accepted");
        _barriers = Count(
            "raft.barrier",
            "Raft barriers, each of which waits until all earlier log entries are applied"
        );
        _reads = Count("raft.verify_leader", "How often this server verified its leadership with a quorum");
        _writeTime = Time("raft.leader.dispatchLog", "How long it took to write to the Raft log and sync it to disk");
        _commitTime = Time(
            "raft.commitTime",
            "How long it took to commit the oldest entry of a batch after it was appended to the Raft log"
        );
        _committedAtOnce = Level("raft.commitNumLogs", "Entries in the last batch that was committed");
        _handOverTime = Time(
            "raft.fsm.enqueue",
            "How long committed entries waited to enter the state machine's queue"
        );
        _applyTime = Time("raft.fsm.apply", "How long the state machine took for a batch of committed entries");
        _applied = Count("praetor.raft.apply.entries", "Raft log entries that were applied to the state machine");
        _coreBusy = _meter.CreateCounter<double>(
            "praetor.raft.core.busy",
            "s",
            "How long the main Raft loop was busy. The rate of this metric is the loop's saturation"
        );
        _coreSaturation = Saturation(
            "raft.thread.main.saturation",
            "The fraction of the time in which the main Raft loop was busy, from 0 to 1"
        );
        _applySaturation = Saturation(
            "raft.thread.fsm.saturation",
            "The fraction of the time in which the state machine applied log entries, from 0 to 1"
        );
        _snapshotTime = Time("raft.snapshot.persist", "How long it took to create a snapshot and sync it to disk");
        _installTime = Time(
            "raft.rpc.installSnapshot",
            "How long it took to receive and store a snapshot of the leader"
        );
        _restoreTime = _meter.CreateGauge<double>(
            "raft.fsm.lastRestoreDuration",
            "ms",
            "How long it took to load the last snapshot into the state machine"
        );
        _followed = Count("raft.state.follower", "How often this server became a follower");
        _campaigned = Count("raft.state.candidate", "How often this server became a candidate and requested votes");
        _led = Count("raft.state.leader", "How often this server became the leader");
        _leaderMissed = Count(
            "raft.transition.heartbeat_timeout",
            "How often this server timed out waiting for a heartbeat from the leader"
        );
    }

    /// <summary>Registers the gauges of a node that has started.</summary>
    public void Observe(RaftNode node, OldestEntry oldest)
    {
        _meter.CreateObservableGauge(
            "raft.leader.oldestLogAge",
            () => node.View.IsLeader && oldest.Age is { } age ? age.TotalMilliseconds : double.NaN,
            "ms",
            "Age of the oldest entry in the leader's Raft log. A follower that was offline for longer needs a snapshot"
        );
        Add(
            "raft.applied_index",
            "Index of the last entry that was applied to the state machine",
            () => node.Applied.Value
        );
        Add("raft.last_index", "Index of the last entry in the Raft log", () => node.View.LastLog.Value);
        Add(
            "raft.peers",
            "Number of servers in the Raft configuration",
            () => (ulong)node.View.Configuration.Servers.Count
        );

        void Add(string name, string description, Func<ulong> level) =>
            _meter.CreateObservableGauge(name, () => (long)level(), unit: null, description);
    }

    public void Accepted(int entries)
    {
        _accepted.Add(entries);
        _acceptedAtOnce.Record(entries);
    }

    public void BarrierProposed() => _barriers.Add(1);

    public void LeadershipInDoubt() => _reads.Add(1);

    public TimedSection LogWrite() => new(_writeTime, _time);

    public void Committed(TimeSpan took) => _commitTime.Record(took.TotalSeconds);

    public TimedSection HandOver(int entries)
    {
        _committedAtOnce.Record(entries);
        return new TimedSection(_handOverTime, _time);
    }

    public void Applied(TimeSpan took, long entries)
    {
        _applyTime.Record(took.TotalSeconds);
        _applySaturation.Add(took);
        _applied.Add(entries);
    }

    public void CoreBusy(TimeSpan took)
    {
        _coreBusy.Add(took.TotalSeconds);
        _coreSaturation.Add(took);
    }

    public void SnapshotTaken(TimeSpan took) => _snapshotTime.Record(took.TotalSeconds);

    public TimedSection SnapshotInstallation() => new(_installTime, _time);

    public void Restored(TimeSpan took) => _restoreTime.Record(took.TotalMilliseconds);

    public void RoleChanged(RaftRole before, RaftRole role)
    {
        // Pre-votes are not counted, because they do not disturb other servers.
        var count = role switch
        {
            RaftRole.Follower => _followed,
            RaftRole.Candidate => _campaigned,
            RaftRole.Leader => _led,
            _ => null,
        };
        count?.Add(1);
        if (before == RaftRole.Follower && role != RaftRole.Follower)
        {
            _leaderMissed.Add(1);
        }
    }

    public void Dispose() => _meter.Dispose();

    private Counter<long> Count(string name, string description) =>
        _meter.CreateCounter<long>(name, unit: null, description);

    private Gauge<long> Level(string name, string description) =>
        _meter.CreateGauge<long>(name, unit: null, description);

    private LoopSaturation Saturation(string name, string description) =>
        new(_meter.CreateHistogram<double>(name, unit: null, description).Record, _time);

    private Histogram<double> Time(string name, string description) =>
        _meter.CreateHistogram<double>(name, "s", description);
}
