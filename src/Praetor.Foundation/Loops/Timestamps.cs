namespace Praetor.Foundation.Loops;

/// <summary>Deadlines on the monotonic clock, which a change of the time of day does not move.</summary>
public static class Timestamps
{
    /// <summary>A deadline that does not pass.</summary>
    public const long Never = long.MaxValue;

    /// <summary>Saturates at <see cref="Never"/>: a configured time to live may be centuries.</summary>
    public static long TimestampAfter(this TimeProvider time, TimeSpan span) =>
        long.CreateSaturating(
            time.GetTimestamp() + ((Int128)span.Ticks * time.TimestampFrequency / TimeSpan.TicksPerSecond)
        );
}
