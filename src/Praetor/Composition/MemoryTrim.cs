using Praetor.Foundation.Limits;

namespace Praetor.Composition;

/// <summary>
/// Returns memory to the operating system when the agent or the renderer of templates has become idle. The garbage
/// collector runs only when memory is allocated: after a burst of requests an idle process would keep what the burst
/// took.
/// </summary>
/// <param name="requests">Null if the process serves no requests.</param>
internal sealed class MemoryTrim(TimeProvider time, MemoryAccount? requests = null)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // While there is nothing to return: an idle agent should sleep.
    private static readonly TimeSpan IntervalWithoutGarbage = TimeSpan.FromSeconds(5);

    // Within an interval: an agent that answers only health checks and blocking queries allocates less.
    private const long IdleBytes = 2 * 1024 * 1024;

    // A collection costs time in proportion to what is in use, so it waits for as much garbage, within these bounds.
    private const long GarbageMin = 2 * 1024 * 1024;
    private const long GarbageMax = 16 * 1024 * 1024;

    // Compacting stops all threads, for about 1 ms for each 4 MiB in use.
    private const long CompactedMax = 256 * 1024 * 1024;

    // With a large heap, a burst is this part of its size. A round of keep-alive messages and reports for its
    // connections is less.
    private const int BurstDivisor = 4;

    private long _trimAt;
    private long _heldPeak;
    private bool _isCollected;

    public async Task RunAsync(CancellationToken stopping)
    {
        var allocated = GC.GetTotalAllocatedBytes();
        while (true)
        {
            await Task.Delay(allocated - _trimAt > GarbageMax ? Interval : IntervalWithoutGarbage, time, stopping);
            NoteReleasedBuffers();
            var before = allocated;
            allocated = GC.GetTotalAllocatedBytes();
            if (allocated - before > IdleBytes)
            {
                _isCollected &= allocated - before < GC.GetTotalMemory(forceFullCollection: false) / BurstDivisor;
            }
            else if (allocated > _trimAt)
            {
                Trim();
            }
        }
    }

    /// <summary>A request that expires turns into garbage, although nothing has been allocated.</summary>
    private void NoteReleasedBuffers()
    {
        var held = requests?.Buffers.Held + requests?.AnonymousBuffers.Held ?? 0;
        _heldPeak = Math.Max(_heldPeak, held);
        if (_heldPeak - held > GarbageMax)
        {
            _heldPeak = held;
            _isCollected = false;
            _trimAt = 0;
        }
    }

    /// <summary>
    /// A large heap is first collected beside the other threads. Only then is it known how much is in use; if it is
    /// little enough, the next round compacts it and returns the rest. If not, it is collected again only after the
    /// next burst: the heap of 5,000 proxies takes a second, and their keep-alive messages alone would cause that again
    /// and again.
    /// </summary>
    private void Trim()
    {
        if (GC.GetTotalMemory(forceFullCollection: false) < CompactedMax)
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        }
        else if (!_isCollected)
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
            _isCollected = true;
            return;
        }

        _trimAt =
            GC.GetTotalAllocatedBytes()
            + Math.Clamp(GC.GetTotalMemory(forceFullCollection: false), GarbageMin, GarbageMax);
    }
}
