using System.Diagnostics.Metrics;

namespace Praetor.Foundation.Diagnostics;

/// <summary>
/// Records how long it existed, in seconds: <c>using (new TimedSection(duration, time)) { … }</c>. Allocates nothing.
/// </summary>
/// <param name="duration">The histogram that receives the duration.</param>
/// <param name="time">The clock.</param>
public readonly struct TimedSection(Histogram<double> duration, TimeProvider time) : IDisposable
{
    private readonly long _began = time.GetTimestamp();

    /// <summary>Records the elapsed time.</summary>
    public void Dispose() => duration.Record(time.GetElapsedTime(_began).TotalSeconds);
}
