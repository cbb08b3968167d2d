using Envoy.Config.Cluster.V3;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Clusters;

/// <summary>
/// The recent failures of one host. Its cluster's lock guards it; a success reads and resets <see cref="Failures"/>
/// without.
/// </summary>
internal sealed class OutlierRecord
{
    public int Failures { get; set; }

    /// <summary>The factor of the time for which it was last ejected.</summary>
    public long Ejections { get; set; }

    /// <summary>When its last ejection ends, on the cluster's clock.</summary>
    public TimeSpan ReturnsAt { get; set; }
}

/// <summary>The rules by which a host that keeps failing is left out for a time, with Envoy's defaults.</summary>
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

        // Each interval since its return takes one earlier ejection back.
        var forgiven = (now - record.ReturnsAt).Ticks / Math.Max(_interval.Ticks, 1);
        record.Ejections = Math.Max(record.Ejections - forgiven, 0) + 1;
        var ticks = Math.Min((double)_ejection.Ticks * record.Ejections, Math.Max(_ejectionMax.Ticks, _ejection.Ticks));
        record.ReturnsAt = now + TimeSpan.FromTicks((long)ticks);
        return true;
    }
}
