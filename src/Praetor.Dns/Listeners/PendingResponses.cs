using Microsoft.Extensions.Logging;

namespace Praetor.Dns.Listeners;

/// <summary>
/// Runs the UDP queries that wait for a server or a recursor. Their number is limited, because packets can arrive
/// faster than a remote server replies.
/// </summary>
internal sealed partial class PendingResponses(ILogger<PendingResponses> logger)
{
    // A packet and its state are about a kilobyte, so this is some megabytes when servers hang.
    private const int RunningMax = 4096;

    // Guards _running, _isStopping and _idle.
    private readonly Lock _gate = new();
    private readonly TaskCompletionSource _idle = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _running;
    private bool _isStopping;

    /// <summary>Starts the task. Returns false if the limit is reached or the server is stopping.</summary>
    public bool TryRun(Func<Task> response)
    {
        lock (_gate)
        {
            if (_running >= RunningMax || _isStopping)
            {
                return false;
            }

            _running++;
        }

        _ = RunAsync(response);
        return true;
    }

    /// <summary>Rejects new tasks, and completes when the running tasks have finished.</summary>
    public Task StoppedAsync()
    {
        lock (_gate)
        {
            _isStopping = true;
            if (_running == 0)
            {
                _idle.TrySetResult();
            }
        }

        return _idle.Task;
    }

    private async Task RunAsync(Func<Task> response)
    {
        try
        {
            await response();
        }
        catch (Exception failure)
        {
            // A failure affects only this query. The client retries when it gets no response.
            LogResponseFailed(logger, failure);
        }
        finally
        {
            lock (_gate)
            {
                _running--;
                if (_isStopping && _running == 0)
                {
                    _idle.TrySetResult();
                }
            }
        }
    }

    [LoggerMessage(LogLevel.Debug, "Answering a DNS query failed")]
    private static partial void LogResponseFailed(ILogger logger, Exception failure);
}
