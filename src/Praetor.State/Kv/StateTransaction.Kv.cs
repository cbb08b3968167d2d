using Praetor.Foundation.Bytes;
using Praetor.Model.Kv;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>Writes a KV entry and keeps its lock. An identical write changes nothing.</summary>
    /// <returns>The entry as it now is.</returns>
    public DirEntry KvSet(DirEntry entry) => KvSet(entry, takesSession: false);

    /// <summary>Writes a KV entry if its ModifyIndex matches. Index 0 requires that the key does not exist.</summary>
    public WriteOutcome KvSetIfUnchanged(DirEntry entry, ulong modifyIndex)
    {
        if (!IsAt(KvFind(entry.Key)?.ModifyIndex, modifyIndex))
        {
            return WriteOutcome.NotDone;
        }

        KvSet(entry);
        return WriteOutcome.Done;
    }

    /// <summary>Writes a key and locks it for the entry's session, unless another session holds it.</summary>
    public WriteOutcome KvLock(DirEntry entry)
    {
        if (entry.Session.Length == 0)
        {
            return WriteOutcome.Rejected("missing session");
        }

        if (Schema.Sessions.Find(_store, Keys.Create(entry.Session)) is null)
        {
            return WriteOutcome.Rejected(InvalidSession(entry.Session));
        }

        var present = KvFind(entry.Key);
        if (present is { Session.Length: > 0 } && present.Session != entry.Session)
        {
            return WriteOutcome.NotDone;
        }

        // LockIndex increases only for a new holder, not when the current holder locks again.
        var lockIndex = (present?.LockIndex ?? 0) + (present?.Session == entry.Session ? 0UL : 1UL);
        KvSet(entry with { LockIndex = lockIndex }, takesSession: true);
        (_lockedKeys ??= []).Add(entry.Key);
        return WriteOutcome.Done;
    }

    /// <summary>Writes a key and releases its lock, if the entry's session holds it.</summary>
    public WriteOutcome KvUnlock(DirEntry entry)
    {
        if (entry.Session.Length == 0)
        {
            return WriteOutcome.Rejected("missing session");
        }

        var present = KvFind(entry.Key);
        if (present is null || present.Session != entry.Session)
        {
            return WriteOutcome.NotDone;
        }

        KvSet(entry with { LockIndex = present.LockIndex, Session = "" }, takesSession: true);
        return WriteOutcome.Done;
    }

    /// <summary>Deletes a key, if it exists, and leaves a tombstone.</summary>
    public void KvDelete(ByteString key)
    {
        if (Schema.Kv.Remove(_store, key.Span) is not null)
        {
            AddTombstone(key);
        }
    }

    /// <summary>Deletes a KV entry if its ModifyIndex matches. Deleting a missing key succeeds.</summary>
    public WriteOutcome KvDeleteIfUnchanged(ByteString key, ulong modifyIndex)
    {
        if (KvFind(key) is { } present && present.ModifyIndex != modifyIndex)
        {
            return WriteOutcome.NotDone;
        }

        KvDelete(key);
        return WriteOutcome.Done;
    }

    /// <summary>Deletes all keys with the prefix and leaves one tombstone for them, on the prefix.</summary>
    public void KvDeleteTree(ByteString prefix)
    {
        if (Schema.Kv.RemovePrefix(_store, prefix.Span) == 0)
        {
            return;
        }

        if (prefix.IsEmpty)
        {
            // The empty prefix gets no tombstone, so a list query would return the index of an older tombstone.
            // Removing all tombstones makes it use the table's index.
            Schema.Tombstones.RemovePrefix(_store, []);
            IndexTable.Set(_store, IndexTable.Kvs, Index);
        }
        else
        {
            AddTombstone(prefix);
        }
    }

    /// <summary>
    /// Removes the tombstones written at or before the index: no blocking query waits at an index that old.
    /// </summary>
    public void ReapTombstones(ulong upTo)
    {
        var expired = new List<ByteString>();
        foreach (var tombstone in Schema.TombstonesByIndex.Prefix(_store, []))
        {
            if (tombstone.Index > upTo)
            {
                break;
            }

            expired.Add(tombstone.Key);
        }

        foreach (var key in expired)
        {
            Schema.Tombstones.Remove(_store, key.Span);
        }
    }

    internal static string InvalidSession(string session) =>
        $"invalid session {Foundation.Text.GoQuote.Quote(session)}";

    private DirEntry? KvFind(ByteString key) => Schema.Kv.Find(_store, key.Span);

    /// <summary>Compares a check-and-set index. A missing record has index 0.</summary>
    private static bool IsAt(ulong? modifyIndex, ulong wanted) => (modifyIndex ?? 0) == wanted;

    private DirEntry KvSet(DirEntry entry, bool takesSession)
    {
        var present = KvFind(entry.Key);
        var session = takesSession ? entry.Session : present?.Session ?? "";
        if (
            present is not null
            && present.Flags == entry.Flags
            && present.LockIndex == entry.LockIndex
            && present.Session == session
            // A changed deadline needs a new ModifyIndex, so that an expiry that is already proposed fails.
            && present.ExpiresAt == entry.ExpiresAt
            && present.Value.AsSpan().SequenceEqual(entry.Value)
        )
        {
            return present;
        }

        var written = entry with
        {
            // All versions of the entry share the key's array with the tree.
            Key = present?.Key ?? entry.Key,
            Session = session,
            CreateIndex = present?.CreateIndex ?? Index,
            ModifyIndex = Index,
        };
        Schema.Kv.Put(_store, written);
        IndexTable.Set(_store, IndexTable.Kvs, Index);
        return written;
    }

    private void AddTombstone(ByteString key)
    {
        Schema.Tombstones.Put(_store, new Tombstone(key, Index));
        IndexTable.Set(_store, IndexTable.Kvs, Index);
        IndexTable.Set(_store, IndexTable.Tombstones, Index);
    }
}
