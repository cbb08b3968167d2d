using System.Numerics;
using Envoy.Config.Cluster.V3;
using Praetor.Proxy.Resources;
using LbPolicy = Envoy.Config.Cluster.V3.Cluster.Types.LbPolicy;

namespace Praetor.Proxy.Clusters;

/// <summary>
/// Chooses among a fixed set of hosts by a cluster's load balancing policy. Thread-safe and lock-free.
/// </summary>
internal sealed class Balancer
{
    // Each random choice costs time, and more than a few do not improve the result.
    private const int DrawsMax = 100;

    private readonly Cluster _settings;
    private readonly Host[] _hosts;

    // The cumulative weights. Host i owns the positions from _ends[i - 1] up to, but not including, _ends[i].
    private readonly long[] _ends;
    private readonly long _stride;
    private readonly Lazy<HashRing> _ring;

    /// <param name="members">At least one.</param>
    public Balancer(Cluster settings, IReadOnlyList<Member> members)
    {
        (_settings, _hosts) = (settings, [.. members.Select(static it => it.Host)]);
        var (divisor, total) = (members.Aggregate(0L, static (all, it) => CommonDivisor(all, it.Weight)), 0L);
        _ends = [.. members.Select(it => total += it.Weight / divisor)];

        // A stride that is coprime to the total visits each position once per round. A stride near the golden ratio
        // spreads the selections of a heavy host evenly.
        for (_stride = (long)Math.Ceiling(total * 0.618); CommonDivisor(_stride, total) != 1; )
        {
            _stride++;
        }

        _ring = new(() => new HashRing(members, settings.RingHashLbConfig));
    }

    /// <param name="turn">How many choices the cluster has made.</param>
    /// <param name="hash">The request's hash; null if it has none.</param>
    public Host Choose(uint turn, ulong? hash, Random random) =>
        _settings.LbPolicy switch
        {
            _ when _hosts is [var only] => only,
            LbPolicy.LeastRequest => LeastBusy(random),
            LbPolicy.Random => _hosts[random.Next(_hosts.Length)],
            LbPolicy.RingHash or LbPolicy.Maglev => hash is { } key ? _ring.Value.FindHost(key) : Draw(random),
            _ => At((long)((Int128)turn * _stride % _ends[^1])),
        };

    private static long CommonDivisor(long one, long other) => (long)BigInteger.GreatestCommonDivisor(one, other);

    private Host LeastBusy(Random random)
    {
        var best = Draw(random);
        for (var left = Math.Min((_settings.LeastRequestLbConfig?.ChoiceCount).Or(2), DrawsMax); left > 1; left--)
        {
            var other = Draw(random);
            best = other.Active < best.Active ? other : best;
        }

        return best;
    }

    private Host Draw(Random random) => At(random.NextInt64(_ends[^1]));

    private Host At(long position)
    {
        var found = Array.BinarySearch(_ends, position);
        return _hosts[found >= 0 ? found + 1 : ~found];
    }
}
