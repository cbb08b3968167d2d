using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace Praetor.Foundation.Loops;

/// <summary>
/// Tasks that others begin at any time and one loop owns: it runs them until they end or the loop stops. An unexpected
/// exception in one of them is logged and ends only that task: each works for a request, and no client may end the
/// process. A task must clean up in a <c>finally</c>, so that the next request begins another.
/// </summary>
public sealed partial class ChildTasks(ILogger logger)
{
    // Holds what was begun since the loop last looked.
    private readonly Channel<Func<CancellationToken, Task>> _begun = Channel.CreateUnbounded<
        Func<CancellationToken, Task>
    >();

    /// <summary>Has the loop run a task. Does not wait. The caller limits how many there are.</summary>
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
        EventId = 1005,
        Level = LogLevel.Error,
        Message = "Unexpected exception in a task that a request began; this is a bug, please report it"
    )]
    private static partial void LogTaskFailed(ILogger logger, Exception unexpected);
}
