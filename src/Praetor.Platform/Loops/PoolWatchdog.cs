namespace Praetor.Platform.Loops;

/// <summary>
/// Adds threads to the thread pool when long calls occupy all of them. .NET itself waits for seconds while the
/// processors are busy, and no other call is served meanwhile. More threads from the start would make short calls
/// slower.
/// </summary>
public static class PoolWatchdog
{
    // A stall is detected within two intervals.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    // The added threads stay for so many intervals after the last stall.
    private const int KeptIntervals = 100;

    // Both numbers are per processor. The fair queue limits how many threads one client holds.
    private const int ThreadsAdded = 2;
    private const int ThreadsMax = 16;

    /// <summary>Runs on a thread of its own, until stopping.</summary>
    public static Task RunAsync(CancellationToken stopping) =>
        new DedicatedThreads().RunAsync("pool-watchdog", WatchAsync, stopping);

    /// <summary>
    /// How many threads are added after an interval, and for how many intervals there has been no stall.
    /// </summary>
    internal static (int Added, long Quiet) Next((int Added, long Quiet) before, bool isStalled, int processors) =>
        isStalled
            ? (Math.Min(before.Added + (ThreadsAdded * processors), ThreadsMax * processors), 0)
            : (before.Quiet + 1 < KeptIntervals ? before.Added : 0, before.Quiet + 1);

    private static Task WatchAsync(CancellationToken stopping)
    {
        ThreadPool.GetMinThreads(out var usual, out var forIO);
        var state = (Added: 0, Quiet: 0L);
        var completed = 0L;
        while (!stopping.WaitHandle.WaitOne(Interval))
        {
            var (before, added) = (completed, state.Added);
            completed = ThreadPool.CompletedWorkItemCount;
            state = Next(state, completed == before && ThreadPool.PendingWorkItemCount > 0, Environment.ProcessorCount);
            if (state.Added != added)
            {
                ThreadPool.SetMinThreads(usual + state.Added, forIO);
            }
        }

        return Task.FromCanceled(stopping);
    }
}
