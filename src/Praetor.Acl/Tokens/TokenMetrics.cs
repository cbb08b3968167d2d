using System.Diagnostics.Metrics;
using Praetor.Foundation.Diagnostics;

namespace Praetor.Acl.Tokens;

/// <summary>Measurements of the resolution of tokens. From any thread.</summary>
internal sealed class TokenMetrics : IDisposable
{
    private const string MeterName = "Praetor.Acl";

    private readonly Meter _meter;
    private readonly TimeProvider _time;
    private readonly Counter<long> _hits;
    private readonly Counter<long> _misses;
    private readonly Histogram<double> _resolution;

    public TokenMetrics(IMeterFactory? meters, TimeProvider time)
    {
        _meter = meters?.Create(MeterName) ?? new Meter(MeterName);
        _time = time;
        _hits = _meter.CreateCounter<long>(
            "acl.token.cache_hit",
            "{token}",
            "ACL token lookups that were served from the cache"
        );
        _misses = _meter.CreateCounter<long>(
            "acl.token.cache_miss",
            "{token}",
            "ACL token lookups that missed the cache and went to the state store or to a server"
        );
        _resolution = _meter.CreateHistogram<double>(
            "acl.ResolveToken",
            "s",
            "How long it took to resolve an ACL token that was not in the cache"
        );
    }

    public void Hit() => _hits.Add(1);

    public TimedSection Missed()
    {
        _misses.Add(1);
        return new TimedSection(_resolution, _time);
    }

    public void Dispose() => _meter.Dispose();
}
