using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Model.Diagnosis;

namespace Praetor.Overload;

/// <summary>
/// Drives the <see cref="MemoryAccount"/> and the <see cref="MemoryPressure"/>, and reports overload in the log and in
/// <c>praetor status</c>.
/// </summary>
/// <param name="measureState">Returns the bytes of the state, and of a second state that a restore is building.</param>
internal sealed partial class OverloadMonitor(
    FairQueue queue,
    Func<(long State, long Restoring)> measureState,
    Action dropCaches,
    OverloadMetrics metrics,
    TimeProvider time,
    ILogger<OverloadMonitor> logger
)
{
    // The loop sleeps for as long as the heap would need to reach the first threshold at this rate.
    private const double GrowthBytesPerSecond = 1 << 29;
    private const double SleepSecondsMin = 0.02;
    private const double SleepSecondsMax = 5;

    // Fewer oversized requests are not reported, because they indicate a client's mistake and not overload.
    private const int SizeRejectionsMin = 10;

    private const int ClientsShown = 2;

    // A report covers the current period and the previous one.
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(10);

    // Limits how often caches are dropped, because the agent must fetch their content again each time.
    private readonly TokenBucket _drops = new(1 / Period.TotalSeconds, burst: 1, time);

    // The totals of the rejections at the start of the previous period, by reason.
    private volatile long[] _reportedSince = Totals();
    private PressureLevel _logged;

    public void Apply(LimitsConfig limits) => queue.Timeout = limits.QueueTimeout.ToTimeout();

    /// <summary>Run this loop on a dedicated thread, because the thread pool is busy during overload.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var heap = new LiveHeap(time);
        var periodBegan = time.GetTimestamp();
        var periodTotals = _reportedSince;
        while (true)
        {
            var (stateBytes, restoringBytes) = measureState();
            queue.Rebalance(stateBytes, restoringBytes);
            if (heap.Measure() is { } share)
            {
                queue.Pressure.Update(share, queue.Clients);
                LogRise();
                if (queue.Pressure.Level >= PressureLevel.DropCaches && _drops.TryTake())
                {
                    dropCaches();
                }
            }

            metrics.CountRejections();
            if (time.GetElapsedTime(periodBegan) >= Period)
            {
                _reportedSince = periodTotals;
                periodTotals = Totals();
                periodBegan = time.GetTimestamp();
                EndPeriod();
            }

            var room = (MemoryPressure.DropCachesAt - LiveHeap.UsedShare) * HeapLimit.Bytes;
            var seconds = Math.Clamp(room / GrowthBytesPerSecond, SleepSecondsMin, SleepSecondsMax);
            await Task.Delay(TimeSpan.FromSeconds(seconds), time, stopping);
        }
    }

    /// <summary>Returns null if the agent is not overloaded. Thread-safe.</summary>
    public OverloadReport? Report()
    {
        var since = _reportedSince;
        List<RejectedRequests> rejected =
        [
            .. from reason in Enum.GetValues<RejectionReason>()
            let count = Rejections.GetTotal(reason) - since[(int)reason]
            where count >= (reason == RejectionReason.SizeLimit ? SizeRejectionsMin : 1)
            select new RejectedRequests { Reason = OverloadMetrics.FormatName(reason), Count = count },
        ];
        var percent = queue.Pressure.Level == PressureLevel.None ? 0 : HeapPercent;
        return rejected.Count == 0 && percent == 0
            ? null
            : new OverloadReport
            {
                MemoryPercent = percent,
                Rejected = rejected,
                Clients = BusiestClients(),
            };
    }

    private int HeapPercent => (int)(queue.Pressure.Share * 100);

    private static long[] Totals() => [.. Enum.GetValues<RejectionReason>().Select(Rejections.GetTotal)];

    /// <summary>
    /// Logs a rise in memory pressure. The logged level falls only at the end of a period, so a heap that hovers at a
    /// threshold does not flood the log.
    /// </summary>
    private void LogRise()
    {
        if (queue.Pressure.Level > _logged)
        {
            _logged = queue.Pressure.Level;
            LogPressure(logger, HeapPercent, OverloadMetrics.FormatName(_logged), string.Join("; ", BusiestClients()));
        }
    }

    private void EndPeriod()
    {
        if (_logged != PressureLevel.None && queue.Pressure.Level == PressureLevel.None)
        {
            LogPressureEnded(logger, HeapPercent);
        }

        _logged = queue.Pressure.Level;
        var report = Report();
        foreach (var rejected in report?.Rejected ?? [])
        {
            LogRejected(logger, rejected.Reason, rejected.Count, string.Join("; ", report?.Clients ?? []));
        }

        queue.Age();
    }

    private List<string> BusiestClients() =>
        [
            .. queue
                .Clients.OrderByDescending(static it => it.ProcessorTime)
                .Take(ClientsShown)
                .Union(queue.Clients.OrderByDescending(static it => it.OpenCount).Take(1))
                .Select(static it =>
                    $"{it.Id} ({it.ProcessorTime.TotalSeconds:F1} s of processor time, {it.OpenCount} open requests)"
                ),
        ];

    [LoggerMessage(
        LogLevel.Warning,
        "The agent is low on memory. Give it more memory, or stop the busiest clients: heap_percent={Percent} action={Action} busiest_clients={Clients}"
    )]
    private static partial void LogPressure(ILogger logger, int percent, string action, string clients);

    [LoggerMessage(LogLevel.Information, "The agent has enough memory again: heap_percent={Percent}")]
    private static partial void LogPressureEnded(ILogger logger, int percent);

    [LoggerMessage(
        LogLevel.Warning,
        "A limit has rejected requests. Run `praetor status` for the remedy: reason={Reason} count={Count} busiest_clients={Clients}"
    )]
    private static partial void LogRejected(ILogger logger, string reason, long count, string clients);
}
