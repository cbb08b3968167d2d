using System.Diagnostics.Metrics;
using System.Text.Json;
using Praetor.Foundation.Limits;

namespace Praetor.Overload;

/// <summary>The metrics of the limits, the fair queue and the memory pressure.</summary>
internal sealed class OverloadMetrics
{
    private static readonly RejectionReason[] Reasons = Enum.GetValues<RejectionReason>();

    private readonly Counter<long> _rejected;
    private readonly long[] _counted = new long[Reasons.Length];

    public OverloadMetrics(FairQueue queue, IMeterFactory meters)
    {
        var meter = meters.Create("praetor.overload");
        _rejected = meter.CreateCounter<long>(
            "praetor.overload.rejected",
            "{request}",
            "Requests that a limit has rejected or closed, by reason"
        );
        meter.CreateObservableGauge(
            "praetor.overload.memory_pressure",
            () => queue.Pressure.Share,
            unit: null,
            "The heap as a share of the heap limit, from 0 to 1"
        );
        meter.CreateObservableGauge(
            "praetor.overload.request_memory",
            () => queue.Memory.Buffers.Held + queue.Memory.AnonymousBuffers.Held,
            "By",
            "The memory that large requests and responses in flight have claimed"
        );
        meter.CreateObservableGauge(
            "praetor.overload.connection_memory",
            () => queue.Connections.Held,
            "By",
            "The memory that HTTP and gRPC connections hold outside of admitted requests"
        );
        meter.CreateObservableGauge(
            "praetor.overload.account_usage",
            () => (double)queue.Memory.Leased / queue.Memory.Capacity,
            unit: null,
            "The part of the memory account that connections, open requests and streams use. Blocking queries are rejected from 0.9, or earlier while large responses are in flight"
        );
        var waits = meter.CreateHistogram<double>(
            "praetor.overload.queue_wait",
            "s",
            "How long a request has waited for a processor, by the level of its client"
        );
        var levels = Enum.GetValues<ClientLevel>().Select(static it => CreateLabel("level", it)).ToArray();
        queue.Waited = (level, wait) => waits.Record(wait.TotalSeconds, levels[(int)level]);
    }

    /// <summary>Adds the rejections since the previous call to the counter. Not thread-safe.</summary>
    public void CountRejections()
    {
        foreach (var reason in Reasons)
        {
            if (Rejections.GetTotal(reason) - _counted[(int)reason] is > 0 and var added)
            {
                _counted[(int)reason] += added;
                _rejected.Add(added, CreateLabel("reason", reason));
            }
        }
    }

    /// <summary>The name in metrics, in the log and in the status, such as <c>state_quota</c>.</summary>
    public static string FormatName(Enum value) => JsonNamingPolicy.SnakeCaseLower.ConvertName(value.ToString());

    private static KeyValuePair<string, object?> CreateLabel(string name, Enum value) => new(name, FormatName(value));
}
