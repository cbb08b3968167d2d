using Praetor.Model.Proxies;

namespace Praetor.Server.Mesh;

/// <summary>
/// The last report of each agent about its proxies. In memory only: a new leader has all again after one interval. From
/// any thread.
/// </summary>
internal sealed class ProxyReports(TimeProvider time)
{
    // About 80,000 proxies. A report that does not fit is refused.
    private const long SizeMax = 16L * ProxyReport.SizeMax;

    // One report may be lost.
    private static readonly TimeSpan Lifetime = 2.5 * ProxyReport.RepeatInterval;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, Kept> _byAgent = new(StringComparer.Ordinal);
    private long _size;

    /// <summary>
    /// Replaces an agent's report. False if it is too large; the previous one is removed all the same.
    /// </summary>
    public bool TryReplace(string agent, IReadOnlyList<ProxyStatus> proxies)
    {
        var kept = new Kept(proxies, proxies.Sum(static it => it.Size()), time.GetTimestamp());
        lock (_gate)
        {
            RemoveLocked(agent);
            if (_size + kept.Size > SizeMax)
            {
                ExpireLocked();
            }

            var fits = kept.Size <= ProxyReport.SizeMax && _size + kept.Size <= SizeMax;
            if (fits && proxies.Count > 0)
            {
                _byAgent[agent] = kept;
                _size += kept.Size;
            }

            return fits;
        }
    }

    public List<(string Agent, IReadOnlyList<ProxyStatus> Proxies)> All()
    {
        lock (_gate)
        {
            ExpireLocked();
            return [.. _byAgent.Select(static it => (it.Key, it.Value.Proxies))];
        }
    }

    private void ExpireLocked()
    {
        foreach (var (agent, _) in _byAgent.Where(it => time.GetElapsedTime(it.Value.Received) > Lifetime).ToList())
        {
            RemoveLocked(agent);
        }
    }

    private void RemoveLocked(string agent) => _size -= _byAgent.Remove(agent, out var old) ? old.Size : 0;

    private sealed record Kept(IReadOnlyList<ProxyStatus> Proxies, long Size, long Received);
}
