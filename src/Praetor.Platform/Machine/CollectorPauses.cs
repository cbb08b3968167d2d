using System.Diagnostics.Metrics;

namespace Praetor.Platform.Machine;

/// <summary>
/// Records garbage collection pauses. .NET reports only their sum, so each collection between two readings is recorded
/// with the mean.
/// </summary>
internal sealed class CollectorPauses(Histogram<double> pauses, Func<TimeSpan, double> inUnit)
{
    private int _collections;
    private TimeSpan _paused;

    /// <summary>
    /// Records the new pauses, and returns how many collections there were since the start. One caller at a time.
    /// </summary>
    public long Read()
    {
        var (collections, paused) = (GC.CollectionCount(0), GC.GetTotalPauseDuration());
        var mean = inUnit(paused - _paused) / Math.Max(1, collections - _collections);
        for (; _collections < collections; _collections++)
        {
            pauses.Record(mean);
        }

        _paused = paused;
        return collections;
    }
}
