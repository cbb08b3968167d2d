using Praetor.Foundation.Loops;

namespace Praetor.Dns.Tests.Fakes;

/// <summary>
/// A thread for each loop, with a synchronization context as the real threads have it. The loops of DNS block the
/// thread, so what is posted there never runs.
/// </summary>
public sealed class ThreadPerLoop : ILoopThreads
{
    public Task RunAsync(string name, Func<CancellationToken, Task> work, CancellationToken stopping)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var thread = new Thread(() =>
        {
            SynchronizationContext.SetSynchronizationContext(new BlockedContext());
            try
            {
                ended.SetFromTask(work(stopping));
            }
            catch (Exception fault)
            {
                ended.SetException(fault);
            }
        })
        {
            Name = name,
            IsBackground = true,
        };
        thread.Start();
        return ended.Task;
    }

    public ILoopTimer CreateTimer(Action callback) =>
        throw new NotSupportedException("the loops of DNS have no timers");

    private sealed class BlockedContext : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state)
        {
            // The thread is in a system call.
        }
    }
}
