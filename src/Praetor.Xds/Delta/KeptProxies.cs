using Praetor.Xds.Graph;

namespace Praetor.Xds.Delta;

/// <summary>
/// Keeps the graph nodes of this agent's proxies up to date for a while after their streams have closed. A proxy that
/// restarts while the servers are unreachable thus still gets its configuration. Thread-safe.
/// </summary>
internal sealed class KeptProxies(TimeProvider time)
{
    // Longer than a container restart, even with crash loop backoff.
    private static readonly TimeSpan KeepTime = TimeSpan.FromMinutes(10);

    // Guards the field below.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, (NodeLease Lease, ITimer Timer)> _kept = new(StringComparer.Ordinal);

    /// <summary>Takes ownership of the lease, and releases any earlier lease for the proxy.</summary>
    public void Keep(string id, NodeLease lease)
    {
        var timer = time.CreateTimer(_ => Replace(id, null, lease), null, KeepTime, Timeout.InfiniteTimeSpan);
        Replace(id, (lease, timer), expected: null);
    }

    /// <summary>Releases the leases of all disconnected proxies.</summary>
    public void Clear() => Release(static _ => true);

    /// <summary>Releases the leases of the disconnected proxies whose IDs match.</summary>
    public void Release(Func<string, bool> matches)
    {
        List<(string Id, NodeLease Lease)> all;
        lock (_gate)
        {
            all = [.. _kept.Where(it => matches(it.Key)).Select(static it => (it.Key, it.Value.Lease))];
        }

        all.ForEach(it => Replace(it.Id, null, it.Lease));
    }

    private void Replace(string id, (NodeLease, ITimer)? next, NodeLease? expected)
    {
        (NodeLease? Lease, ITimer? Timer) old;
        lock (_gate)
        {
            old = _kept.GetValueOrDefault(id);
            if (next is { } kept)
            {
                _kept[id] = kept;
            }
            else if (old.Lease != expected || !_kept.Remove(id))
            {
                return;
            }
        }

        old.Timer?.Dispose();
        old.Lease?.Dispose();
    }
}
