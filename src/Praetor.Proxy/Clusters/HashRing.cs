using System.IO.Hashing;
using System.Text;
using Envoy.Config.Cluster.V3;

namespace Praetor.Proxy.Clusters;

/// <summary>
/// Consistent hashing (Karger and others, 1997): each host has points on a ring in proportion to its weight, and a key
/// belongs to the next point. The points depend only on addresses and weights, so all proxies choose alike. Immutable.
/// </summary>
internal sealed class HashRing
{
    private const ulong PointsDefault = 1024;

    // Such a ring takes 16 MB. A larger ring would not improve the distribution.
    private const ulong PointsMax = 1 << 20;

    private readonly ulong[] _points;
    private readonly Host[] _hosts;

    public HashRing(IReadOnlyList<Member> members, Cluster.Types.RingHashLbConfig? settings)
    {
        var total = members.Sum(static it => (double)it.Weight);
        var lightest = members.Min(static it => it.Weight) / total;

        // Round the size up, so that the lightest host has a whole number of points.
        var size = Math.Min(
            Math.Ceiling(lightest * Math.Max(settings?.MinimumRingSize ?? PointsDefault, 1)) / lightest,
            Math.Min(settings?.MaximumRingSize ?? PointsMax, PointsMax)
        );
        var ring = members
            .SelectMany(it =>
                Enumerable
                    .Range(0, Math.Max((int)Math.Round(size * it.Weight / total), 1))
                    .Select(number => (Point: ComputeHash($"{it.Host.Name}_{number}"), it.Host))
            )
            .OrderBy(static it => it.Point)
            .ToList();
        (_points, _hosts) = ([.. ring.Select(static it => it.Point)], [.. ring.Select(static it => it.Host)]);
    }

    /// <summary>Hashes the name of a point on the ring, or a request's hash key.</summary>
    public static ulong ComputeHash(string text) => XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(text));

    public Host FindHost(ulong key)
    {
        var found = Array.BinarySearch(_points, key);
        return _hosts[(found >= 0 ? found : ~found) % _hosts.Length];
    }
}
