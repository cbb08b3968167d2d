namespace Praetor.Gossip.Serf;

/// <summary>
/// Remembers the events or queries of the last 512 times of a Lamport clock, so that each is processed once, however
/// often gossip delivers it. Anything older than the ring counts as seen.
/// </summary>
/// <typeparam name="T">The event or query.</typeparam>
/// <param name="bytesOf">Returns the size of an item in bytes.</param>
internal sealed class RecentRing<T>(Func<T, int> bytesOf)
{
    /// <summary>The number of buckets, as in Serf. It is also the length of the event list in a push/pull.</summary>
    public const int Size = 512;

    /// <summary>
    /// The maximum number of items with the same Lamport time. Each node may create one. Further items count as seen.
    /// </summary>
    public const int SameTimeMax = 256;

    /// <summary>
    /// The maximum size of all items together. It allows about thirty events of Serf's default maximum size per bucket,
    /// and still fits into a push/pull. Items that would exceed it count as seen.
    /// </summary>
    public const int BytesMax = 8 * 1024 * 1024;

    private readonly (ulong Time, List<T> Seen)?[] _ring = new (ulong, List<T>)?[Size];

    private long _bytes;

    /// <summary>The remembered items, indexed by Lamport time modulo the ring's size.</summary>
    public IReadOnlyList<(ulong Time, List<T> Seen)?> Buckets => _ring;

    /// <summary>Remembers an item. Returns false if the item was seen before, is too old or exceeds a limit.</summary>
    /// <param name="time">The item's Lamport time.</param>
    /// <param name="now">The clock's time after it has witnessed the item's time.</param>
    /// <param name="thing">What to remember.</param>
    /// <param name="isSame">Compares two items for equality.</param>
    public bool TryAdd(ulong time, ulong now, T thing, Func<T, T, bool> isSame)
    {
        if (now > Size && time < now - Size)
        {
            return false;
        }

        ref var bucket = ref _ring[time % Size];
        if (bucket is { } older && older.Time != time)
        {
            _bytes -= older.Seen.Sum(it => (long)bytesOf(it));
            bucket = null;
        }

        if (_bytes + bytesOf(thing) > BytesMax)
        {
            return false;
        }

        if (bucket is not { } held)
        {
            bucket = (time, [thing]);
        }
        else if (held.Seen.Count >= SameTimeMax || held.Seen.Exists(it => isSame(it, thing)))
        {
            return false;
        }
        else
        {
            held.Seen.Add(thing);
        }

        _bytes += bytesOf(thing);
        return true;
    }
}
