using System.Diagnostics.Metrics;
using Praetor.Model.ChangeStreams;

namespace Praetor.Server.ChangeStreams;

/// <summary>Measures the change streams that this server supplies, also through client agents. Thread-safe.</summary>
internal sealed class ChangeStreamMetrics
{
    private readonly Counter<long> _changes;
    private readonly Counter<long> _resets;
    private long _waiting;

    public ChangeStreamMetrics(Meter meter, ChangeStreamHistory history)
    {
        _changes = meter.CreateCounter<long>(
            "praetor.server.watch.changes",
            "{event}",
            "Change events that this server has sent to change streams"
        );
        _resets = meter.CreateCounter<long>(
            "praetor.server.watch.resets",
            "{reset}",
            "Whole states that this server has begun to send to change streams, by reason. The reason history means that a client fell too far behind"
        );
        meter.CreateObservableGauge(
            "praetor.server.watch.waiting",
            () => Volatile.Read(ref _waiting),
            "{stream}",
            "Change streams that are up to date, and wait for a change at this server"
        );
        meter.CreateObservableGauge(
            "praetor.server.watch.history",
            () => history.HistoryBytes,
            "By",
            "The estimated memory of the history from which change streams resume. It normally grows to its limit and stays there"
        );
    }

    public void BeginWait() => Interlocked.Increment(ref _waiting);

    public void EndWait() => Interlocked.Decrement(ref _waiting);

    public void RecordReply(ChangeStreamReply reply)
    {
        if (reply.Changes is { } changes)
        {
            _changes.Add(changes.Count);
        }
        else if (reply.Reset.Length > 0)
        {
            _resets.Add(1, new KeyValuePair<string, object?>("reason", reply.Reset));
        }
    }
}
