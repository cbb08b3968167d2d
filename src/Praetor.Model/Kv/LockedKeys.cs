using Praetor.Foundation.Bytes;

namespace Praetor.Model.Kv;

/// <summary>
/// Remembers the keys and prefixes at which this process has seen a lock, so that the next read of them is vital. An
/// agent must know that before it runs the read, and a client agent has no state to look it up. Thread-safe.
/// </summary>
/// <remarks>
/// The table has only hashes. A key stays until its result becomes large or another key takes its slot. That is enough,
/// because a holder reads its key again and again.
/// </remarks>
public static class LockedKeys
{
    // The prefix of a Patroni cluster or of a semaphore has a key for each member. A longer list is not a small read.
    private const int EntriesMax = 256;
    private const int ValueBytesMax = 64 * 1024;

    private static readonly int[] Hashes = new int[8192];

    public static bool Contains(ByteString key, bool isList) => FindSlot(key, isList, out var hash) == hash;

    /// <summary>Remembers the key or prefix of a read if its result is small and has a locked entry.</summary>
    public static void Observe(ByteString key, bool isList, IReadOnlyList<DirEntry>? entries)
    {
        var hasLock = false;
        var bytes = 0L;
        for (var i = 0; i < entries?.Count && entries.Count <= EntriesMax; i++)
        {
            hasLock |= entries[i].Session.Length > 0;
            bytes += entries[i].Value?.Length ?? 0;
        }

        if (entries?.Count > EntriesMax || bytes > ValueBytesMax)
        {
            Interlocked.CompareExchange(ref FindSlot(key, isList, out var hash), 0, hash);
        }
        else if (hasLock)
        {
            FindSlot(key, isList, out var hash) = hash;
        }
    }

    private static ref int FindSlot(ByteString key, bool isList, out int hash)
    {
        hash = HashCode.Combine(key, isList);
        return ref Hashes[hash & (Hashes.Length - 1)];
    }
}
