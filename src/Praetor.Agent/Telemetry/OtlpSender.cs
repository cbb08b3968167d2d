namespace Praetor.Agent.Telemetry;

/// <summary>Sends metrics to an OpenTelemetry collector. A failed request is not retried.</summary>
/// <param name="take">The next request.</param>
/// <param name="send">Sends a request.</param>
/// <param name="time">The clock.</param>
/// <param name="failures">Gets the reason when a request fails.</param>
public sealed class OtlpSender(Func<byte[]> take, SendMetrics send, TimeProvider time, OtlpFailures failures)
{
    // The metrics are cumulative, and graphs need no finer resolution.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    // The default timeout of OpenTelemetry's own libraries.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await Task.Delay(Interval, time, stopping);
            await SendAsync(take(), stopping);
        }
    }

    private async ValueTask SendAsync(byte[] request, CancellationToken stopping)
    {
        using var slow = new CancellationTokenSource(Timeout, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(slow.Token, stopping);
        try
        {
            await send(request, ended.Token);
        }
        catch (IOException failure)
        {
            failures.Report(failure.Message);
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            failures.Report("the collector did not respond in time");
        }
    }
}
