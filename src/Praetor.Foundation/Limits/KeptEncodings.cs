using System.Runtime.CompilerServices;

namespace Praetor.Foundation.Limits;

/// <summary>
/// Caches the encoding of each record while the record is referenced. The total size is limited, because the encodings
/// of all records can be many times larger than the state. Thread-safe.
/// </summary>
/// <remarks>
/// The cache is not notified when a record is garbage collected. It therefore drops all encodings when the added bytes
/// exceed the limit, and the records that are still in use are encoded again.
/// </remarks>
/// <param name="bytesMax">The limit for the total size.</param>
public sealed class KeptEncodings<TRecord, TEncoding>(long bytesMax)
    where TRecord : class
    where TEncoding : class
{
    // The number of record kinds that share the memory. In a container of 1 GiB, one part holds the JSON of 6,000
    // instances.
    private const int KindCount = 6;

    private readonly ConditionalWeakTable<TRecord, object> _kept = [];
    private long _added;

    /// <summary>Derives the size limit from the heap limit.</summary>
    public KeptEncodings()
        : this(MemoryShares.OfCaches.Encodings.Bytes / KindCount) { }

    public TEncoding? Find(TRecord record) => _kept.TryGetValue(record, out var kept) ? (TEncoding)kept : null;

    public void Add(TRecord record, TEncoding encoding, int bytes)
    {
        if (Interlocked.Add(ref _added, bytes) > bytesMax)
        {
            Volatile.Write(ref _added, bytes);
            _kept.Clear();
        }

        _kept.TryAdd(record, encoding);
    }

    /// <summary>Returns the cached encoding, or creates and caches it.</summary>
    public TEncoding GetOrAdd(TRecord record, Func<TRecord, TEncoding> encode, Func<TEncoding, int> bytesOf)
    {
        if (Find(record) is { } kept)
        {
            return kept;
        }

        // A change wakes all watchers together, and each thread would encode the same record.
        lock (record)
        {
            if (Find(record) is not { } encoding)
            {
                encoding = encode(record);
                Add(record, encoding, bytesOf(encoding));
            }

            return encoding;
        }
    }
}
