using System.Runtime.CompilerServices;
using Praetor.Platform.Processes;

namespace Praetor.Composition;

/// <summary>
/// Returns memory to the operating system when the agent has become idle. The garbage collector runs only when memory is
/// allocated: after a burst of requests an idle agent would keep what the burst took. The same is true of the executable's code.
/// </summary>
internal sealed class MemoryTrim(TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // While there is nothing to return: an idle agent should sleep.
    private static readonly TimeSpan IntervalWithoutGarbage = TimeSpan.FromSeconds(5);

    // Within an interval: an agent that answers only health checks and blocking queries allocates less.
    private const long IdleBytes = 2 * 1024 * 1024;

    // Less garbage is not worth a collection.
    private const long GarbageMin = 16 * 1024 * 1024;

    // Compacting stops all threads, for about 1 ms for each 4 MiB in use.
    private const long CompactedMax = 256 * 1024 * 1024;

    private long _allocated;
    private long _allocatedAtTrim;
    private bool _isCollected;

    // The start has touched most of the code.
    private bool _hasUnusedCode = true;

    /// <summary>Runs until stopping.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        _allocated = GC.GetTotalAllocatedBytes();
        while (true)
        {
            var hasGarbage = _allocated - _allocatedAtTrim > GarbageMin;
            await Task.Delay(hasGarbage ? Interval : IntervalWithoutGarbage, time, stopping);
            var before = _allocated;
            _allocated = GC.GetTotalAllocatedBytes();
            if (_allocated - before > IdleBytes)
            {
                (_isCollected, _hasUnusedCode) = (false, true);
                continue;
            }

            if (_hasUnusedCode)
            {
                // NativeAOT only: the other runtime loads assemblies from the executable at any time, and writes to their pages.
                if (!RuntimeFeature.IsDynamicCodeSupported)
                {
                    ExecutablePages.Release();
                }
                _hasUnusedCode = false;
            }

            if (_allocated - _allocatedAtTrim > GarbageMin)
            {
                Trim();
            }
        }
    }

    /// <summary>
    /// First a collection beside the other threads. Only then is it known how much is in use; if it is little enough, the next
    /// round compacts it and returns the rest.
    /// </summary>
    private void Trim()
    {
        if (!_isCollected)
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
            _isCollected = true;
            return;
        }

        if (GC.GetTotalMemory(forceFullCollection: false) < CompactedMax)
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        }

        _isCollected = false;
        _allocatedAtTrim = GC.GetTotalAllocatedBytes();
    }
}
