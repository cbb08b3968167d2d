using Praetor.Foundation.Limits;

namespace Praetor.Composition;

/// <summary>
/// Returns memory to the operating system when the process becomes idle. The garbage collector runs only during
/// allocations, so an idle process would otherwise keep the memory from its last burst of requests.
/// </summary>
/// <param name="requests">Null if the process serves no requests.</param>
internal sealed class MemoryTrim(TimeProvider time, MemoryAccount? requests = null)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // The interval while there is little garbage, so that an idle agent rarely wakes.
    private static readonly TimeSpan IntervalWithoutGarbage = TimeSpan.FromSeconds(5);

    // The most that an idle process allocates in one interval. An agent that serves only health checks and blocking
    // queries allocates less.
    private const long IdleBytes = 2 * 1024 * 1024;

    // A collection's cost grows with the live heap. It therefore waits until the garbage equals the live heap, within
    // these bounds.
    private const long GarbageMin = 2 * 1024 * 1024;
    private const long GarbageMax = 16 * 1024 * 1024;

    // Compacting stops all threads, for about 1 ms for each 4 MiB in use.
    private const long CompactedMax = 256 * 1024 * 1024;

    // With a large heap, allocating this fraction of its size counts as a burst. A round of keep-alives and reports
    // allocates less.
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

    /// <summary>
    /// Schedules a trim after many request buffers were released. Expired requests become garbage without any new
    /// allocation that would trigger a trim.
    /// </summary>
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
    /// Compacts a small heap. A large heap is first collected in the background, and the next round compacts it if it
    /// has become small enough. Otherwise it is collected again only after the next burst. Collecting the heap of 5,000
    /// proxies takes a second, and their keep-alives alone would keep triggering that.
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
