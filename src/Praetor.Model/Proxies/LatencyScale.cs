namespace Praetor.Model.Proxies;

/// <summary>
/// The buckets of <see cref="CallCount.SuccessBuckets"/>, which are a part of the wire format. Each bucket ends at √2 times
/// its start, so its middle is within 19 % of every time in it.
/// </summary>
public static class LatencyScale
{
    /// <summary>The first bucket has all times up to 0.25 ms, and the last has all times above 16 seconds.</summary>
    public const int BucketCount = 34;

    private const double FirstEndMilliseconds = 0.25;

    public static int FindBucket(TimeSpan time) =>
        (int)Math.Clamp(Math.Ceiling(2 * Math.Log2(time.TotalMilliseconds / FirstEndMilliseconds)), 0, BucketCount - 1);

    /// <summary>Returns the geometric middle of a bucket.</summary>
    public static double GetMilliseconds(int bucket) => FirstEndMilliseconds * Math.Pow(2, (bucket - 0.5) / 2);
}
