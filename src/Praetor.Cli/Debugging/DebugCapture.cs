using System.Globalization;
using Praetor.Files;
using Praetor.Foundation.Storage;
using Praetor.RestClient;

namespace Praetor.Cli.Debugging;

/// <summary>
/// Captures an agent's debug data into a directory. Requests that the agent rejects are reported and skipped.
/// </summary>
/// <param name="client">The agent.</param>
/// <param name="directory">The output directory, which must exist.</param>
/// <param name="targets">What is recorded.</param>
/// <param name="time">For the intervals.</param>
/// <param name="report">Gets a line for each event.</param>
internal sealed class DebugCapture(
    ApiClient client,
    string directory,
    IReadOnlyList<string> targets,
    TimeProvider time,
    Action<string> report
)
{
    // A working agent finishes its profiles just after the duration. An agent that hangs must not prevent the archive.
    private static readonly TimeSpan OvertimeMax = TimeSpan.FromSeconds(10);

    /// <summary>Captures the static data about the agent, its host and the members.</summary>
    public async Task RecordClusterDetailsAsync(CancellationToken cancellationToken)
    {
        await RecordAsync("host", "host.json", "/v1/agent/host", cancellationToken);
        await RecordAsync("agent", "agent.json", "/v1/agent/self", cancellationToken);
        await RecordAsync("members", "members.json", "/v1/agent/members?wan=1", cancellationToken);
    }

    /// <summary>Records logs, metrics and profiles for a while; ends early if it is interrupted.</summary>
    public async Task RecordEventsAsync(TimeSpan duration, TimeSpan interval, CancellationToken interrupted)
    {
        using var overdue = new CancellationTokenSource(duration + OvertimeMax, time);
        using var stopped = CancellationTokenSource.CreateLinkedTokenSource(interrupted, overdue.Token);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopped.Token);
        var seconds = ((long)duration.TotalSeconds).ToString(CultureInfo.InvariantCulture);
        await Task.WhenAll(
            // These two streams run until they are cancelled.
            RecordAsync("logs", "consul.log", "/v1/agent/monitor?loglevel=DEBUG", ended.Token),
            RecordAsync("metrics", "metrics.json", "/v1/agent/metrics/stream", ended.Token),
            // The agent finishes these two responses shortly after the duration.
            RecordAsync("pprof", "profile.prof", $"/debug/pprof/profile?seconds={seconds}", stopped.Token),
            RecordAsync("pprof", "trace.out", $"/debug/pprof/trace?seconds={seconds}", stopped.Token),
            RecordIntervalsAsync()
        );

        async Task RecordIntervalsAsync()
        {
            var began = time.GetTimestamp();
            for (var number = 0; time.GetElapsedTime(began) < duration && !ended.IsCancellationRequested; number++)
            {
                await RecordProfilesAsync(number, ended.Token);
                var rest = duration - time.GetElapsedTime(began);
                await WaitAsync(rest < interval ? rest : interval, ended.Token);
            }

            ended.Cancel();
        }
    }

    private async Task RecordProfilesAsync(int number, CancellationToken cancellationToken)
    {
        if (!targets.Contains("pprof"))
        {
            return;
        }

        var name = number.ToString(CultureInfo.InvariantCulture);
        report($"Beginning capture interval {time.GetUtcNow():yyyy-MM-dd HH:mm:ss} UTC ({name})");
        HostFile.CreateDirectory(Path.Combine(directory, name), FileModes.PrivateDirectory);
        await RecordAsync("pprof", Path.Combine(name, "heap.prof"), "/debug/pprof/heap", cancellationToken);
        await RecordAsync("pprof", Path.Combine(name, "goroutine.prof"), "/debug/pprof/goroutine", cancellationToken);
    }

    private async Task WaitAsync(TimeSpan pause, CancellationToken ended)
    {
        try
        {
            await Task.Delay(pause > TimeSpan.Zero ? pause : TimeSpan.Zero, time, ended);
        }
        catch (OperationCanceledException)
        {
            // After an interruption, the data so far is still archived.
        }
    }

    private async Task RecordAsync(string target, string file, string path, CancellationToken ended)
    {
        if (!targets.Contains(target))
        {
            return;
        }

        var whole = Path.Combine(directory, file);
        try
        {
            await using var stream = HostFile.Open(whole, FileModes.ForWriting(FileMode.CreateNew, FileModes.Private));
            await client.Debug.CopyAsync(path, stream, ended);
        }
        catch (ApiException broken) when (new FileInfo(whole).Length > 0)
        {
            // Keep the partial file. If the agent has exited, its last lines may say why.
            report($"Captured in part: {file}: {broken.Message}");
        }
        catch (ApiException failure)
        {
            report($"Not captured: {file}: {failure.Message}");
            File.Delete(whole);
        }
        catch (OperationCanceledException)
        {
            // The capture is over, and the file holds the data received so far.
        }
    }
}
