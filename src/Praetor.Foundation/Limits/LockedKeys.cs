using Praetor.Foundation.Bytes;

namespace Praetor.Foundation.Limits;

/// <summary>
/// Remembers the keys and prefixes at which an agent has seen a lock, so that the next read of them is vital. An agent
/// must know that before it runs the read, and a client agent has no state to look it up. The <see cref="FairQueue"/>
/// owns the table. Thread-safe.
/// </summary>
/// <remarks>
/// The table has only hashes. A key stays until it is removed or another key takes its slot. That is enough, because a
/// holder reads its key again and again.
/// </remarks>
public sealed class LockedKeys
{
    private readonly int[] _hashes = new int[8192];

    public bool Contains(ByteString key, bool isList) => FindSlot(key, isList, out var hash) == hash;

    public void Add(ByteString key, bool isList) => FindSlot(key, isList, out var hash) = hash;

    public void Remove(ByteString key, bool isList) =>
        Interlocked.CompareExchange(ref FindSlot(key, isList, out var hash), 0, hash);

    private ref int FindSlot(ByteString key, bool isList, out int hash)
    {
        hash = HashCode.Combine(key, isList);
        return ref _hashes[hash & (_hashes.Length - 1)];
    }
}
