using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace Praetor.Foundation.Loops;

/// <summary>
/// Lets one loop own tasks that other code starts at any time. The tasks run until they finish or the loop stops. An
/// unexpected exception is logged and fails only its task, because each task serves a request and a client must not be
/// able to crash the process. A task must clean up in a <c>finally</c> block, so that the next request starts a new
/// task.
/// </summary>
public sealed partial class ChildTasks(ILogger logger)
{
    // The tasks that the loop has not started yet.
    private readonly Channel<Func<CancellationToken, Task>> _begun = Channel.CreateUnbounded<
        Func<CancellationToken, Task>
    >();

    /// <summary>Queues a task for the loop without waiting. The caller must limit the number of tasks.</summary>
    public void Begin(Func<CancellationToken, Task> run) => _begun.Writer.TryWrite(run);

    /// <summary>Runs the tasks until stopping.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var running = new List<Task>();
        try
        {
            while (await _begun.Reader.WaitToReadAsync(stopping))
            {
                running.RemoveAll(static ended => ended.IsCompleted);
                while (_begun.Reader.TryRead(out var run))
                {
                    running.Add(ObserveAsync(run, stopping));
                }
            }
        }
        finally
        {
            await Task.WhenAll(running);
        }
    }

    private async Task ObserveAsync(Func<CancellationToken, Task> run, CancellationToken stopping)
    {
        try
        {
            await run(stopping);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // The loop stops.
        }
        catch (Exception unexpected)
        {
            // The boundary of a request.
            LogTaskFailed(logger, unexpected);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception in a task that a request began; this is a bug, please report it"
    )]
    private static partial void LogTaskFailed(ILogger logger, Exception unexpected);
}
