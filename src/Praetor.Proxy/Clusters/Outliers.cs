using Envoy.Config.Cluster.V3;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Clusters;

/// <summary>
/// The recent failures of one host. The cluster's lock guards it, except that a success resets <see cref="Failures"/>
/// without the lock.
/// </summary>
internal sealed class OutlierRecord
{
    public int Failures { get; set; }

    /// <summary>The multiplier of the base ejection time in the last ejection.</summary>
    public long Ejections { get; set; }

    /// <summary>When its last ejection ends, on the cluster's clock.</summary>
    public TimeSpan ReturnsAt { get; set; }
}

/// <summary>Outlier detection, which temporarily ejects a host that keeps failing. It has Envoy's defaults.</summary>
internal sealed class Outliers(OutlierDetection settings)
{
    private readonly int _failuresMax = settings.Consecutive5Xx.Or(5);
    private readonly int _enforcedPercent = settings.EnforcingConsecutive5Xx.Or(100);
    private readonly int _ejectedPercentMax = settings.MaxEjectionPercent.Or(10);
    private readonly TimeSpan _interval = settings.Interval.Or(TimeSpan.FromSeconds(10));
    private readonly TimeSpan _ejection = settings.BaseEjectionTime.Or(TimeSpan.FromSeconds(30));
    private readonly TimeSpan _ejectionMax = settings.MaxEjectionTime.Or(TimeSpan.FromMinutes(5));

    /// <summary>Counts a failure; true if it ejects the host.</summary>
    /// <param name="all">The members of the cluster, with this host.</param>
    public bool CountFailure(OutlierRecord record, IReadOnlyList<Member> all, TimeSpan now, Random random)
    {
        if (record.ReturnsAt > now || _failuresMax == 0 || ++record.Failures < _failuresMax)
        {
            return false;
        }

        record.Failures = 0;
        var ejected = 1L + all.Count(it => it.Host.Record.ReturnsAt > now);
        if (ejected * 100 > (long)_ejectedPercentMax * all.Count || random.Next(100) >= _enforcedPercent)
        {
            return false;
        }

        // Each interval since the host returned cancels one earlier ejection.
        var forgiven = (now - record.ReturnsAt).Ticks / Math.Max(_interval.Ticks, 1);
        record.Ejections = Math.Max(record.Ejections - forgiven, 0) + 1;
        var ticks = Math.Min((double)_ejection.Ticks * record.Ejections, Math.Max(_ejectionMax.Ticks, _ejection.Ticks));
        record.ReturnsAt = now + TimeSpan.FromTicks((long)ticks);
        return true;
    }
}
