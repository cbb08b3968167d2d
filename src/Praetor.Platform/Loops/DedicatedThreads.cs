using Praetor.Foundation;
using Praetor.Foundation.Loops;

namespace Praetor.Platform.Loops;

/// <summary>Gives each loop a thread of its own, on which all its continuations run.</summary>
public sealed class DedicatedThreads : ILoopThreads
{
    public Task RunAsync(string name, Func<CancellationToken, Task> work, CancellationToken stopping)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var thread = new Thread(() => Run(work, ended, stopping)) { Name = name, IsBackground = true };
        thread.Start();
        return ended.Task;
    }

    public ILoopTimer CreateTimer(Action callback)
    {
        var pump = SynchronizationContext.Current as LoopPump;
        Invariant.Check(pump is not null, "A loop creates its timer on its own thread.");
        return pump.CreateTimer(callback);
    }

    private static void Run(Func<CancellationToken, Task> work, TaskCompletionSource ended, CancellationToken stopping)
    {
        var pump = new LoopPump();
        SynchronizationContext.SetSynchronizationContext(pump);
        var running = StartAsync(work, stopping);
        try
        {
            if (!running.IsCompleted)
            {
                // The continuation must not need the pump, which waits for it.
                _ = running.ContinueWith(
                    static (_, state) => ((LoopPump)state!).Stop(), // Not null: the pump is handed over below.
                    pump,
                    CancellationToken.None,
                    TaskContinuationOptions.ExecuteSynchronously,
                    TaskScheduler.Default
                );
                pump.RunUntilStopped();
            }
        }
        catch (Exception unexpected)
        {
            // The timer's callback failed: the loop's task fails, as if the loop itself had thrown.
            ended.SetException(unexpected);
            return;
        }

        ended.SetFromTask(running);
    }

    private static Task StartAsync(Func<CancellationToken, Task> work, CancellationToken stopping)
    {
        try
        {
            return work(stopping);
        }
        catch (Exception unexpected)
        {
            // A loop that fails before its first await fails the same way as one that fails after it.
            return Task.FromException(unexpected);
        }
    }
}
