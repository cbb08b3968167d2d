namespace Praetor.Server.Kv;

/// <summary>
/// Decides when the tombstones of deleted keys may be removed. Pure: its owner <see cref="TombstoneReaper"/> passes in
/// the time. A client whose index is older than the TTL can see a list's index decrease, and must then restart from 0.
/// </summary>
internal sealed class TombstoneExpiry
{
    private static readonly TimeSpan Ttl = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan Granularity = TimeSpan.FromSeconds(30);

    // When each bucket is due, and the newest index that it covers. Due times never decrease, so the first bucket is
    // due next.
    private readonly Queue<(TimeSpan Due, ulong Index)> _buckets = new();
    private (TimeSpan Due, ulong Index) _newest;

    /// <summary>When the next tombstones expire; null when there are none.</summary>
    public TimeSpan? NextDue =>
        _buckets.TryPeek(out var bucket) ? bucket.Due
        : _newest.Index > 0 ? _newest.Due
        : null;

    /// <summary>Notes that keys were deleted at an index.</summary>
    public void Hint(ulong index, TimeSpan now)
    {
        var due = Granularity * (Math.Floor((now + Ttl) / Granularity) + 1);
        if (_newest.Index > 0 && _newest.Due != due)
        {
            _buckets.Enqueue(_newest);
        }

        _newest = (due, Math.Max(index, _newest.Index));
    }

    /// <summary>The index up to which tombstones have expired, or null.</summary>
    public ulong? TakeExpired(TimeSpan now)
    {
        ulong? expired = null;
        while (_buckets.TryPeek(out var bucket) && bucket.Due <= now)
        {
            expired = _buckets.Dequeue().Index;
        }

        if (_newest.Index > 0 && _newest.Due <= now)
        {
            expired = _newest.Index;
            _newest = default;
        }

        return expired;
    }

    /// <summary>Removes all entries: this server no longer leads.</summary>
    public void Clear()
    {
        _buckets.Clear();
        _newest = default;
    }
}
