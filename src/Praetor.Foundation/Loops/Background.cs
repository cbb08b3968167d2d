using System.Diagnostics;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Storage;

namespace Praetor.Foundation.Loops;

/// <summary>
/// Owns the long-lived loops of a node. An unexpected exception in a loop ends the process: an agent that continues
/// without one of its loops does more harm than one that is restarted. A disk failure ends it too, and is logged as
/// that. Work for one connection, packet or request does not belong here, or a peer could end the process.
/// </summary>
/// <param name="logger">Receives the exception.</param>
/// <param name="onFailure">
/// Ends the process (the executable), or fails the run (the simulator). It is given the loop's name and the exception.
/// </param>
public sealed partial class Background(ILogger<Background> logger, Action<string, Exception> onFailure)
{
    // Guards _running.
    private readonly Lock _gate = new();
    private readonly List<Task> _running = [];

    /// <summary>Starts a loop on the current scheduler and keeps its task.</summary>
    /// <remarks>
    /// It yields once instead of using Task.Run, so that the same line stays inside a simulated world.
    /// </remarks>
    public void Run(string name, Func<CancellationToken, Task> work, CancellationToken stopping)
    {
        var task = ObserveAsync(name, work, stopping);
        lock (_gate)
        {
            _running.RemoveAll(static finished => finished.IsCompleted);
            _running.Add(task);
        }
    }

    /// <summary>
    /// Starts a loop on a thread of its own. Tasks that the loop starts continue on that thread, and must end before
    /// the loop does.
    /// </summary>
    public void Run(
        string name,
        ILoopThreads threads,
        Func<CancellationToken, Task> work,
        CancellationToken stopping
    ) => Run(name, token => threads.RunAsync(name, work, token), stopping);

    /// <summary>Completes when every loop has ended. Cancel their token first.</summary>
    public Task StoppedAsync()
    {
        lock (_gate)
        {
            return Task.WhenAll(_running);
        }
    }

    private async Task ObserveAsync(string name, Func<CancellationToken, Task> work, CancellationToken stopping)
    {
        await Task.Yield();
        // A loop that a request has started is no part of its trace.
        Activity.Current = null;
        try
        {
            await work(stopping);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // This is a normal shutdown.
        }
        catch (Exception failure)
        {
            try
            {
                LogFailure(name, failure);
            }
            finally
            {
                // This must run even if logging fails, for example when memory has run out.
                onFailure(name, failure);
            }
        }
    }

    /// <summary>
    /// A failure of the disk is not a bug: the operator needs to know what to repair, and no stack trace.
    /// </summary>
    private void LogFailure(string name, Exception failure)
    {
        switch (failure)
        {
            case StorageException { IsCorrupt: true }:
                LogDiskCorrupt(logger, failure.Message, name);
                break;
            case StorageException:
                LogDiskFailed(logger, failure.Message, name);
                break;
            default:
                LogLoopDied(logger, name, failure);
                break;
        }
    }

    [LoggerMessage(
        LogLevel.Critical,
        "Unexpected exception in the loop {Name}. The process will exit. This is a bug, please report it"
    )]
    private static partial void LogLoopDied(ILogger logger, string name, Exception unexpected);

    [LoggerMessage(
        LogLevel.Error,
        "The disk failed or is full: {Reason}. The process will exit (loop {Name}). "
            + "No acknowledged write is lost. Free space or repair the disk, and start the process again"
    )]
    private static partial void LogDiskFailed(ILogger logger, string reason, string name);

    [LoggerMessage(LogLevel.Error, "The data on the disk is corrupt: {Reason}. The process will exit (loop {Name})")]
    private static partial void LogDiskCorrupt(ILogger logger, string reason, string name);
}
