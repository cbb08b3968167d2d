using Microsoft.Extensions.Logging;
using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>
/// Keeps an eighth of the memory for facts free, and of each token's share. The owner of a service decides what each <see cref="UpstreamCopy"/> of it takes, and with enough
/// callers could otherwise end all streams. Limits on single parts and answers cannot prevent that, so this loop measures the sum.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>When the reserve is reached, the graph pauses: no stream renders its proxy, and no answer grows by more than a few instances.</item>
/// <item>The loop suspends copies until a quarter is free, and ends the pause. Proxies leave a suspended service out, as one that exceeds their room.</item>
/// <item>While any copy is suspended, the loop checks at intervals whether memory has become free, and then divides it again. It also does when a
/// further proxy asks for one of the <see cref="ContendedServices"/>.</item>
/// </list>
/// </remarks>
internal sealed partial class ReserveKeeper(FactGraph graph, TimeProvider time, ILogger logger)
{
    // For streams to read the smaller configurations, and so release the larger ones, before others are rendered.
    private static readonly TimeSpan ReleaseTime = TimeSpan.FromMilliseconds(100);

    // A division visits every fact, so one decides for all the proxies that have asked meanwhile.
    private static readonly TimeSpan GatherTime = TimeSpan.FromSeconds(1);

    // Long enough to see whether the copies that were last resumed still grow.
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(5);

    // A service that is suspended for all its callers frees nothing when it shrinks.
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    private long _dividedAt;

    // Memory below which suspended copies get room; null if none is suspended.
    private long? _resumesBelow;

    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            var bytesBefore = graph.Bytes;
            var isDue = await AwaitDueAsync(stopping);
            if (isDue && !graph.IsPaused)
            {
                await Task.Delay(GatherTime, time, stopping);
            }

            var isSettled = graph.Bytes - bytesBefore <= bytesBefore / 64;
            var mayResume = graph.Bytes < _resumesBelow || time.GetElapsedTime(_dividedAt) >= RetryInterval;
            if (isDue || (isSettled && mayResume))
            {
                await Task.Delay(Divide() ? ReleaseTime : TimeSpan.Zero, time, stopping);
                graph.EndPause();
            }
        }
    }

    private async Task<bool> AwaitDueAsync(CancellationToken stopping)
    {
        try
        {
            await graph.DivisionDue.WaitAsync(
                _resumesBelow is null ? Timeout.InfiniteTimeSpan : CheckInterval,
                time,
                stopping
            );
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    /// <returns>Whether any proxy has dropped a copy.</returns>
    private bool Divide()
    {
        var division = graph.Divide();
        _dividedAt = time.GetTimestamp();
        if (division.Suspended.Count > 0 && _resumesBelow is null)
        {
            var services = division.Suspended.GroupBy(
                static it => it.Service,
                static it => it.Bytes,
                NameCase.Comparer
            );
            LogSuspended(logger, services.OrderBy(static it => it.Sum()).Last().Key);
        }
        else if (division.Suspended.Count == 0 && _resumesBelow is not null)
        {
            LogResumed(logger);
        }

        _resumesBelow = division.Suspended.Count > 0 ? division.BytesPlanned - graph.StepBytes : null;
        return division.Dropped.Any();
    }

    [LoggerMessage(
        EventId = 16007,
        Level = LogLevel.Warning,
        Message = "The agent is short of memory for proxies, and leaves upstreams out; /v1/praetor/proxies lists them. Reduce these services, or add memory: largest={Service}"
    )]
    private static partial void LogSuspended(ILogger logger, string service);

    [LoggerMessage(
        EventId = 16008,
        Level = LogLevel.Information,
        Message = "The agent has memory for all upstreams of its proxies again"
    )]
    private static partial void LogResumed(ILogger logger);
}
