using System.Diagnostics.Metrics;

namespace Praetor.Server.Leadership;

/// <summary>Reports the replication progress of one table on a secondary datacenter's leader. Thread-safe.</summary>
internal sealed class ReplicationMetrics
{
    // Both are NaN while this server is not replicating.
    private double _status = double.NaN;
    private double _index = double.NaN;

    public ReplicationMetrics(Meter meter, (string Name, string Content) table)
    {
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

    public void Reached(ulong index)
    {
        Volatile.Write(ref _status, 1);
        Volatile.Write(ref _index, index);
    }

    public void Failed() => Volatile.Write(ref _status, 0);

    /// <summary>Resets the gauges when this server loses the leadership.</summary>
    public void Stopped()
    {
        Volatile.Write(ref _status, double.NaN);
        Volatile.Write(ref _index, double.NaN);
    }
}
