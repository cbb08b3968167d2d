using Praetor.Foundation.Loops;

namespace Praetor.TestKit.Simulation;

/// <summary>Runs all loops on the world's one thread, with timers of its clock.</summary>
public sealed class SimLoops(TimeProvider time) : ILoopThreads
{
    public async Task RunAsync(string name, Func<CancellationToken, Task> work, CancellationToken stopping)
    {
        await Task.Yield();
        await work(stopping);
    }

    public ILoopTimer CreateTimer(Action callback) =>
        new LoopTimer(time.CreateTimer(_ => callback(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan));

    private sealed class LoopTimer(ITimer timer) : ILoopTimer
    {
        // Rounded up, as by the real one.
        public void FireIn(TimeSpan delay) =>
            timer.Change(
                TimeSpan.FromMilliseconds(Math.Clamp(Math.Ceiling(delay.TotalMilliseconds), 0, int.MaxValue)),
                Timeout.InfiniteTimeSpan
            );

        public void Dispose() => timer.Dispose();
    }
}
