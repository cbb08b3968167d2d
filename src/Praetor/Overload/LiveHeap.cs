using Praetor.Foundation.Limits;

namespace Praetor.Overload;

/// <summary>Measures the share of the heap limit that live objects take. Not thread-safe.</summary>
/// <remarks>
/// Only a full collection tells live objects from garbage, so this class forces one when the heap looks nearly full.
/// </remarks>
internal sealed class LiveHeap(TimeProvider time)
{
    // A blocking collection of this heap stops all threads for up to a second. A larger heap is collected in the
    // background.
    private const long BlockingBytesMax = 1L << 30;

    // Forced collections take at most a fifth of the time.
    private const int RestFactor = 4;

    // A heap that has grown by less than this share is collected only after IdleInterval, to see whether memory was
    // freed.
    private const double GrowthMin = 0.03;
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(2);

    private long _collection;
    private long _collectedAt;
    private TimeSpan _pause;
    private double _share;

    /// <summary>The share that is in use, including garbage.</summary>
    public static double UsedShare => (double)GC.GetTotalMemory(forceFullCollection: false) / HeapLimit.Bytes;

    /// <returns>Null if there is no new measurement.</returns>
    public double? Measure()
    {
        var used = UsedShare;
        if (used < MemoryPressure.DropCachesAt)
        {
            _collection = LastFullCollection().Index;
            return _share = used;
        }

        var age = time.GetElapsedTime(_collectedAt);
        var isDue = age > RestFactor * _pause && (used > _share + GrowthMin || age > IdleInterval);
        if (isDue && LastFullCollection().Index == _collection)
        {
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: HeapLimit.Bytes <= BlockingBytesMax);
        }

        var last = LastFullCollection();
        if (last.Index == _collection)
        {
            return null;
        }

        _collection = last.Index;
        _collectedAt = time.GetTimestamp();
        _pause = last.PauseDurations[0] + last.PauseDurations[1];
        return _share = (double)last.PromotedBytes / HeapLimit.Bytes;
    }

    private static GCMemoryInfo LastFullCollection()
    {
        var blocking = GC.GetGCMemoryInfo(GCKind.FullBlocking);
        var background = GC.GetGCMemoryInfo(GCKind.Background);
        return blocking.Index > background.Index ? blocking : background;
    }
}
