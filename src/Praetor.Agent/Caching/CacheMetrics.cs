using System.Diagnostics.Metrics;

namespace Praetor.Agent.Caching;

/// <summary>The metrics of the agent's cache. Thread-safe.</summary>
internal sealed class CacheMetrics
{
    private readonly Meter _meter;
    private readonly Counter<long> _fetched;
    private readonly Counter<long> _failed;
    private readonly Counter<long> _dropped;
    private readonly Counter<long> _bypassed;

    /// <param name="meters">Its owner disposes the meter.</param>
    public CacheMetrics(IMeterFactory meters)
    {
        _meter = meters.Create("praetor.agent.cache");
        _fetched = Count("cache.fetch_success", "{reply}", "Cache fetches from servers that succeeded");
        _failed = Count("cache.fetch_error", "{reply}", "Cache fetches from servers that failed");
        _dropped = Count(
            "cache.evict_expired",
            "{reply}",
            "Cache entries that were evicted because no client used them"
        );
        _bypassed = Count("cache.bypass", "{request}", "Requests with ?cached that missed the cache");

        Counter<long> Count(string name, string unit, string description) =>
            _meter.CreateCounter<long>(name, unit, description);
    }

    /// <summary>Reports how many replies the cache has.</summary>
    public void Observe(Func<int> entries) =>
        _meter.CreateObservableGauge(
            "cache.entries_count",
            () => (long)entries(),
            "{reply}",
            "Entries in the agent's cache"
        );

    public void Fetched(bool isError) => (isError ? _failed : _fetched).Add(1);

    public void Dropped() => _dropped.Add(1);

    public void Bypassed() => _bypassed.Add(1);
}
