using Praetor.Foundation.Bytes;
using Praetor.Model.Kv;
using Praetor.State.Store;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

public sealed partial class StateView
{
    private static readonly BranchTotals<DirEntry, ulong> NewestEntries = new(static it => it.ModifyIndex, Math.Max);
    private static readonly BranchTotals<Tombstone, ulong> NewestTombstones = new(static it => it.Index, Math.Max);

    /// <summary>The index of the newest tombstone, even if it was reaped. 0 if there never was one.</summary>
    public ulong NewestTombstone => IndexTable.Max(_view, IndexTable.Tombstones);

    /// <summary>One key; null if it does not exist.</summary>
    public Indexed<DirEntry?> KvGet(WatchSet? watch, ByteString key)
    {
        watch?.AddKey(this, Schema.Kv.Tree, key.Span);
        var entry = Schema.Kv.Find(_view, key.Span);
        return new(entry?.ModifyIndex ?? KvTableIndex(), entry);
    }

    /// <summary>All keys with the prefix, in byte order.</summary>
    public Indexed<IReadOnlyList<DirEntry>> KvList(WatchSet? watch, ByteString prefix)
    {
        watch?.AddPrefix(this, Schema.Kv.Tree, prefix.Span);
        var entries = new List<DirEntry>();
        var max = 0UL;
        foreach (var entry in Schema.Kv.Prefix(_view, prefix.Span))
        {
            entries.Add(entry);
            max = Math.Max(max, entry.ModifyIndex);
        }

        return new(KvListIndex(prefix, max), entries);
    }

    /// <summary>
    /// The distinct keys with the prefix, in byte order. Each is truncated after the first separator that follows the
    /// prefix. An empty separator truncates nothing.
    /// </summary>
    /// <remarks>A hidden key does not reveal its parent prefix either.</remarks>
    /// <param name="watch">Collects the keys that the result depends on.</param>
    /// <param name="prefix">The beginning of the keys.</param>
    /// <param name="separator">Ends the name of a directory.</param>
    /// <param name="isVisible">Selects the keys; null if all are visible.</param>
    /// <param name="isAllVisible">
    /// Whether every key of a directory is visible. The keys of such a directory are skipped instead of being tested.
    /// </param>
    public Indexed<IReadOnlyList<ByteString>> KvListKeys(
        WatchSet? watch,
        ByteString prefix,
        ByteString separator,
        Func<ByteString, bool>? isVisible = null,
        Func<ByteString, bool>? isAllVisible = null
    )
    {
        watch?.AddPrefix(this, Schema.Kv.Tree, prefix.Span);
        var keys = new List<ByteString>();
        var mayBeSkipped = false;
        var rest = Schema.Kv.From(_view, prefix.Span);
        // The tree's own key saves loading each entry, which is a cache miss in a large store.
        while (rest.MoveNext() && ByteString.Adopt(rest.Key) is var key && key.Span.StartsWith(prefix.Span))
        {
            // The skip waits for a directory's second key, because a search costs more than one step.
            if (mayBeSkipped && key.Span.StartsWith(keys[^1].Span))
            {
                mayBeSkipped = false;
                if (isVisible is null || isAllVisible?.Invoke(keys[^1]) == true)
                {
                    rest = Schema.Kv.After(_view, keys[^1].Span);
                    continue;
                }
            }

            if (isVisible?.Invoke(key) == false)
            {
                continue;
            }

            var cut = separator.IsEmpty ? -1 : key.Span[prefix.Length..].IndexOf(separator.Span);
            var name = cut < 0 ? key.Span : key.Span[..(prefix.Length + cut + separator.Length)];
            if (cut < 0 || keys.Count == 0 || !keys[^1].Span.SequenceEqual(name))
            {
                keys.Add(cut < 0 ? key : ByteString.Copy(name));
                mayBeSkipped = cut >= 0;
            }
        }

        return new(KvListIndex(prefix, NewestEntries.Get(_view, Schema.Kv, prefix.Span)), keys);
    }

    /// <summary>Enumerates the KV entries that have a TTL, starting with the earliest deadline.</summary>
    public IEnumerable<DirEntry> KvListExpiring()
    {
        foreach (var entry in Schema.KvByExpiry.Prefix(_view, []))
        {
            yield return entry;
        }
    }

    private ulong KvTableIndex() => IndexTable.Max(_view, IndexTable.Kvs, IndexTable.Tombstones);

    private ulong KvListIndex(ByteString prefix, ulong max)
    {
        if (prefix.IsEmpty)
        {
            return KvTableIndex();
        }

        var isEmpty = max == 0;
        max = Math.Max(max, NewestTombstones.Get(_view, Schema.Tombstones, prefix.Span));
        if (max == 0)
        {
            return KvTableIndex();
        }

        return isEmpty ? Math.Max(max, DeletionAbove(prefix)) : max;
    }

    /// <summary>
    /// The index of the last recursive deletion that covered the prefix, or 0. Its tombstone is on a shorter prefix. A
    /// list query that used only the older tombstones under its own prefix would make watchers miss that deletion.
    /// </summary>
    private ulong DeletionAbove(ByteString prefix)
    {
        var above = new List<RadixLeaf>();
        _view.Tree(Schema.Tombstones.Tree).CollectAddPrefixes(prefix.Span, above);
        return above.Aggregate(0UL, static (index, it) => Math.Max(index, ((Tombstone)it.Value).Index));
    }
}
