using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;

namespace Praetor.Hosting;

/// <summary>Runs the application's health checks for one service. Only its registration calls it.</summary>
internal sealed partial class HealthReporter(
    HealthCheckService health,
    PraetorServiceOptions options,
    TimeProvider time,
    ILogger logger
)
{
    // A check that ignores its cancellation token may hold a thread in each run.
    private const int HangingRunsMax = 3;

    // At the limit, one more run starts after this pause, so that the instance recovers although the others never end.
    private static readonly TimeSpan HangingPause = TimeSpan.FromMinutes(1);

    private readonly List<Task<HealthReport>> _runs = [];
    private long _startedAt;

    public async Task<(CheckStatus Status, string Output)> CheckAsync(CancellationToken stopping)
    {
        using var timer = new CancellationTokenSource(options.HeartbeatInterval, time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stopping, timer.Token);
        try
        {
            var report = await RunChecksAsync(deadline.Token).WaitAsync(deadline.Token).ConfigureAwait(false);
            _runs.Clear();
            var status = report.Status switch
            {
                HealthStatus.Healthy => CheckStatus.Passing,
                HealthStatus.Degraded => CheckStatus.Warning,
                _ => CheckStatus.Critical,
            };
            // The descriptions are left out. They may contain secrets, and every reader of the service sees this text.
            return (status, string.Join('\n', report.Entries.Select(it => $"{it.Key}: {it.Value.Status}")));
        }
        catch (Exception failure) when (!stopping.IsCancellationRequested)
        {
            // A check hangs, or its constructor throws.
            LogChecksFailed(logger, failure);
            return (CheckStatus.Critical, "The health checks did not complete.");
        }
    }

    private Task<HealthReport> RunChecksAsync(CancellationToken cancellationToken)
    {
        _runs.RemoveAll(it => it.IsCompleted);
        if (_runs.Count >= HangingRunsMax && time.GetElapsedTime(_startedAt) < HangingPause)
        {
            throw new TimeoutException("Earlier runs of the health checks have not ended.");
        }

        _startedAt = time.GetTimestamp();
        var run = health.CheckHealthAsync(
            it => options.HealthCheckTag is not [_, ..] tag || it.Tags.Contains(tag),
            cancellationToken
        );
        _runs.Add(run);
        return run;
    }

    [LoggerMessage(4, LogLevel.Warning, "The health checks did not complete, so the instance is critical")]
    private static partial void LogChecksFailed(ILogger logger, Exception failure);
}
