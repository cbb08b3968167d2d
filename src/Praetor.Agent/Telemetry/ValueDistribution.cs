namespace Praetor.Agent.Telemetry;

/// <summary>
/// A histogram with sixteen buckets for each power of two, so quantiles are accurate to 4%. Any thread may add values,
/// but only the collector may take them.
/// </summary>
/// <remarks>
/// A list of the values would be exact, but would grow with the load. Values below 2^-10 (a microsecond in ms) go to
/// the first bucket. Values above 2^34 (seventeen seconds in ns) go to the last bucket.
/// </remarks>
internal sealed class ValueDistribution
{
    private const int BucketsPerDoubling = 16;
    private const int ExponentMin = -10;
    private const int ExponentMax = 34;
    private const int BucketCount = (ExponentMax - ExponentMin) * BucketsPerDoubling;

    // The leading bits of a double: its exponent, and the four highest bits of its fraction.
    private const int BucketShift = 52 - 4;
    private const int ExponentBias = 1023;

    // Null before the first value: most series of an agent never get one.
    private int[]? _counts;

    public void Count(double value)
    {
        var counts = Volatile.Read(ref _counts);
        if (counts is null)
        {
            var made = new int[BucketCount];
            counts = Interlocked.CompareExchange(ref _counts, made, null) ?? made;
        }

        Interlocked.Increment(ref counts[FindBucket(value)]);
    }

    /// <summary>What was counted since the last call.</summary>
    public ValueCounts Take()
    {
        var taken = new ValueCounts();
        var counts = Volatile.Read(ref _counts) ?? [];
        for (var bucket = 0; bucket < counts.Length; bucket++)
        {
            if (Volatile.Read(ref counts[bucket]) != 0)
            {
                taken.Add(ComputeMidpoint(bucket), Interlocked.Exchange(ref counts[bucket], 0));
            }
        }

        return taken;
    }

    private static int FindBucket(double value)
    {
        if (!(value > 0))
        {
            return 0;
        }

        var leading = (int)(BitConverter.DoubleToInt64Bits(value) >> BucketShift);
        return Math.Clamp(leading - ((ExponentMin + ExponentBias) * BucketsPerDoubling), 0, BucketCount - 1);
    }

    /// <summary>The middle of a bucket.</summary>
    private static double ComputeMidpoint(int bucket)
    {
        var leading = (long)bucket + ((ExponentMin + ExponentBias) * BucketsPerDoubling);
        return BitConverter.Int64BitsToDouble((leading << BucketShift) | (1L << (BucketShift - 1)));
    }
}
