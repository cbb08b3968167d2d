using Praetor.Model.Proxies;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Keeps each agent's latest report about its proxies or problems in memory. A new leader has all reports again after
/// one interval. Thread-safe.
/// </summary>
internal sealed class AgentReports<T>(TimeProvider time, Func<T, long> sizeOf, Func<TimeSpan> lifetime)
{
    // Enough for about 80,000 proxies. A report that does not fit is rejected.
    private const long SizeMax = 16L * ProxyReport.SizeMax;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, Kept> _byAgent = new(StringComparer.Ordinal);
    private long _size;

    /// <summary>
    /// Replaces an agent's report. Returns false if the report is too large, but still removes the previous one.
    /// </summary>
    public bool TryReplace(string agent, IReadOnlyList<T> items)
    {
        var kept = new Kept(items, items.Sum(sizeOf), time.GetTimestamp());
        var ageMax = lifetime();
        lock (_gate)
        {
            RemoveLocked(agent);
            if (_size + kept.Size > SizeMax)
            {
                ExpireLocked(ageMax);
            }

            var fits = kept.Size <= ProxyReport.SizeMax && _size + kept.Size <= SizeMax;
            if (fits && items.Count > 0)
            {
                _byAgent[agent] = kept;
                _size += kept.Size;
            }

            return fits;
        }
    }

    /// <summary>Returns an agent's report, or an empty list if the agent has none or the report has expired.</summary>
    public IReadOnlyList<T> Find(string agent)
    {
        var ageMax = lifetime();
        lock (_gate)
        {
            return _byAgent.TryGetValue(agent, out var kept) && time.GetElapsedTime(kept.Received) <= ageMax
                ? kept.Items
                : [];
        }
    }

    public List<(string Agent, IReadOnlyList<T> Items)> All()
    {
        var ageMax = lifetime();
        lock (_gate)
        {
            ExpireLocked(ageMax);
            return [.. _byAgent.Select(static it => (it.Key, it.Value.Items))];
        }
    }

    private void ExpireLocked(TimeSpan ageMax)
    {
        foreach (var (agent, _) in _byAgent.Where(it => time.GetElapsedTime(it.Value.Received) > ageMax).ToList())
        {
            RemoveLocked(agent);
        }
    }

    private void RemoveLocked(string agent) => _size -= _byAgent.Remove(agent, out var old) ? old.Size : 0;

    private sealed record Kept(IReadOnlyList<T> Items, long Size, long Received);
}
