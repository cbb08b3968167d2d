using System.Diagnostics.Metrics;

namespace Praetor.Server.Leadership;

/// <summary>Reports the replication progress of one table on a secondary datacenter's leader. Thread-safe.</summary>
internal sealed class ReplicationMetrics
{
    // Both are NaN while this server is not replicating.
    private double _status = double.NaN;
    private double _index = double.NaN;
    private volatile ReplicationFailure? _failure;

    public ReplicationMetrics(Meter meter, (string Name, string Content) table)
    {
        Content = table.Content;
        meter.CreateObservableGauge(
            $"leader.replication.{table.Name}.status",
            () => Volatile.Read(ref _status),
            unit: null,
            $"Whether the last attempt to replicate {table.Content} succeeded: 1 or 0"
        );
        meter.CreateObservableGauge(
            $"leader.replication.{table.Name}.index",
            () => Volatile.Read(ref _index),
            unit: null,
            $"The index in the primary datacenter up to which this datacenter has replicated {table.Content}"
        );
    }

    /// <summary>The table's name in a sentence, such as "ACL tokens".</summary>
    public string Content { get; }

    /// <summary>Null unless this server is replicating and its last round has failed.</summary>
    public ReplicationFailure? Failure => _failure;

    public void Reached(ulong index)
    {
        _failure = null;
        Volatile.Write(ref _status, 1);
        Volatile.Write(ref _index, index);
    }

    public void Failed(string error, long timestamp)
    {
        _failure = new(error, _failure?.Since ?? timestamp);
        Volatile.Write(ref _status, 0);
    }

    /// <summary>Resets the gauges when this server loses the leadership.</summary>
    public void Stopped()
    {
        _failure = null;
        Volatile.Write(ref _status, double.NaN);
        Volatile.Write(ref _index, double.NaN);
    }
}

/// <summary>The latest error of consecutive failed rounds, and the timestamp of the first of these rounds.</summary>
internal sealed record ReplicationFailure(string Error, long Since);
