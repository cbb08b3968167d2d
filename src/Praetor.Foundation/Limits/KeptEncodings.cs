using System.Runtime.CompilerServices;

namespace Praetor.Foundation.Limits;

/// <summary>
/// Keeps encodings beside their records for as long as those are referenced, up to a sum: the encodings of all records
/// can be many times as large as the state. From any thread.
/// </summary>
/// <remarks>
/// Nothing tells when a record is collected. So all encodings are dropped when the sum has been added, and those in use
/// are made again.
/// </remarks>
/// <param name="bytesMax">The sum.</param>
public sealed class KeptEncodings<TRecord, TEncoding>(long bytesMax)
    where TRecord : class
    where TEncoding : class
{
    // So many kinds of record divide the share. In a container of 1 GiB, one part holds the JSON of 7,500 instances.
    private const int KindCount = 5;

    private readonly ConditionalWeakTable<TRecord, object> _kept = [];
    private long _added;

    /// <summary>With a share of the memory of the machine or container.</summary>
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

    /// <summary>The kept encoding, or a new one, which is then kept.</summary>
    public TEncoding Of(TRecord record, Func<TRecord, TEncoding> encode, Func<TEncoding, int> bytesOf)
    {
        if (Find(record) is not { } encoding)
        {
            encoding = encode(record);
            Add(record, encoding, bytesOf(encoding));
        }

        return encoding;
    }
}
