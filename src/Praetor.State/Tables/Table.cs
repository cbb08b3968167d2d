using Praetor.Foundation;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// Describes a table with its primary key and secondary indexes. The records are stored in the view or transaction that
/// is passed to each method.
/// </summary>
internal sealed class Table<T>
    where T : class
{
    private readonly Func<T, byte[]> _key;
    private readonly TableIndex<T>[] _indexes;
    private readonly BranchTotals<T, int> _counts = new(static _ => 1, static (left, right) => left + right);

    /// <param name="tree">The number of the tree of the primary index.</param>
    /// <param name="key">A record's primary key.</param>
    /// <param name="indexes">Its other indexes.</param>
    public Table(StoreTree tree, Func<T, byte[]> key, params TableIndex<T>[] indexes)
    {
        Tree = (int)tree;
        _key = key;
        _indexes = indexes;
    }

    /// <summary>The number of the tree of the primary index.</summary>
    public int Tree { get; }

    /// <summary>The primary key that a record has or would have.</summary>
    public byte[] GetKey(T record) => _key(record);

    public int Count(StoreView view) => view.Tree(Tree).Count;

    /// <summary>The number of records whose primary keys begin with the prefix.</summary>
    public int Count(StoreView view, ReadOnlySpan<byte> prefix) => _counts.Get(view, this, prefix);

    /// <summary>The record with the primary key, or null.</summary>
    public T? Find(StoreView view, ReadOnlySpan<byte> key) => As(view.Tree(Tree).Find(key));

    /// <summary>The records whose primary keys begin with the prefix, in order.</summary>
    public TableCursor<T> Prefix(StoreView view, ReadOnlySpan<byte> prefix) => new(view.Tree(Tree).Prefix(prefix));

    /// <summary>Whether there is any record whose primary key begins with the prefix.</summary>
    public bool Any(StoreView view, ReadOnlySpan<byte> prefix) => view.Tree(Tree).Covering(prefix) is not null;

    /// <summary>The records whose primary keys are the given one or greater, in order.</summary>
    public TableCursor<T> From(StoreView view, ReadOnlySpan<byte> key) => new(view.Tree(Tree).From(key));

    /// <summary>The records whose primary keys are greater than all keys with the prefix, in order.</summary>
    public TableCursor<T> After(StoreView view, ReadOnlySpan<byte> prefix)
    {
        var next = prefix.TrimEnd(byte.MaxValue).ToArray();
        if (next.Length == 0)
        {
            return new(RadixCursor.Below(null));
        }

        next[^1]++;
        return From(view, next);
    }

    /// <summary>
    /// Inserts a record, and returns the one with the same primary key that it replaces; null if there was none.
    /// </summary>
    public T? Put(StoreTransaction transaction, T record)
    {
        var key = _key(record);
        var bytesBefore = transaction.Bytes;
        var replaced = (T?)transaction.Set(Tree, key, record);
        foreach (var index in _indexes)
        {
            index.Replace(transaction, key, replaced, record);
        }

        if (RecordSize.Estimate(record) is > 0 and var bytes)
        {
            transaction.Bytes += bytes - RecordSize.Estimate(replaced);
            transaction.EnlargedBytes += Math.Max(0, transaction.Bytes - bytesBefore);
        }

        return replaced;
    }

    /// <summary>Removes the record with the primary key and returns it; null if there is none.</summary>
    public T? Remove(StoreTransaction transaction, ReadOnlySpan<byte> key)
    {
        var removed = (T?)transaction.Remove(Tree, key);
        if (removed is not null)
        {
            transaction.Bytes -= RecordSize.Estimate(removed);
            var primaryKey = key.ToArray();
            foreach (var index in _indexes)
            {
                index.Replace(transaction, primaryKey, removed, null);
            }
        }

        return removed;
    }

    /// <summary>Removes all records whose primary keys begin with the prefix, and returns how many.</summary>
    public int RemovePrefix(StoreTransaction transaction, ReadOnlySpan<byte> prefix)
    {
        var count = 0;
        var leaves = transaction.RemovePrefix(Tree, prefix);
        while (leaves.MoveNext())
        {
            count++;
            transaction.Bytes -= RecordSize.Estimate(leaves.Current.Value);
            foreach (var index in _indexes)
            {
                index.Replace(transaction, leaves.Current.Key, (T)leaves.Current.Value, null);
            }
        }

        return count;
    }

    private static T? As(RadixLeaf? leaf) => leaf is null ? null : (T)leaf.Value;
}

/// <summary>A secondary index of a table.</summary>
internal sealed class TableIndex<T>
    where T : class
{
    private readonly bool _isUnique;
    private readonly KeysOfRecord<T> _keys;

    /// <param name="tree">The number of its tree.</param>
    /// <param name="isUnique">Whether a key names one record; otherwise the primary key is appended to it.</param>
    /// <param name="keys">Adds a record's keys.</param>
    public TableIndex(StoreTree tree, bool isUnique, KeysOfRecord<T> keys)
    {
        Tree = (int)tree;
        _isUnique = isUnique;
        _keys = keys;
    }

    /// <summary>The number of its tree.</summary>
    public int Tree { get; }

    /// <summary>The record of a unique index, or null.</summary>
    public T? Find(StoreView view, ReadOnlySpan<byte> key)
    {
        Invariant.Check(_isUnique, "Only a unique index returns one record.");
        return view.Tree(Tree).Find(key) is { } leaf ? (T)leaf.Value : null;
    }

    /// <summary>The record of a unique index with the longest key that the given one begins with, or null.</summary>
    public T? FindLongestPrefix(StoreView view, ReadOnlySpan<byte> key)
    {
        Invariant.Check(_isUnique, "Only a unique index returns one record.");
        return view.Tree(Tree).LongestPrefix(key) is { } leaf ? (T)leaf.Value : null;
    }

    /// <summary>The records whose index keys begin with the prefix, in order of index key, then primary key.</summary>
    public TableCursor<T> Prefix(StoreView view, ReadOnlySpan<byte> prefix) => new(view.Tree(Tree).Prefix(prefix));

    /// <summary>The records from a key of the index on, in its order.</summary>
    public TableCursor<T> From(StoreView view, ReadOnlySpan<byte> key) => new(view.Tree(Tree).From(key));

    /// <summary>Whether there is any record whose index key begins with the prefix.</summary>
    public bool Any(StoreView view, ReadOnlySpan<byte> prefix) => view.Tree(Tree).Covering(prefix) is not null;

    /// <summary>
    /// Updates the index. <c>before</c> is null for a new record, and <c>after</c> for a removed one.
    /// </summary>
    public void Replace(StoreTransaction transaction, byte[] primaryKey, T? before, T? after)
    {
        var keysBefore = Keys(primaryKey, before);
        var keysAfter = Keys(primaryKey, after);
        foreach (var key in keysBefore.All)
        {
            if (!keysAfter.Contains(key))
            {
                transaction.Remove(Tree, key);
            }
        }

        foreach (var key in keysAfter.All)
        {
            // Not null: a null record has no keys.
            var displaced = transaction.Set(Tree, key, after!);
            Invariant.Check(displaced is null || displaced == before, "A unique index has one record for a key.");
        }
    }

    private IndexKeys Keys(byte[] primaryKey, T? record)
    {
        var keys = new IndexKeys(_isUnique ? [] : primaryKey);
        if (record is not null)
        {
            _keys(record, ref keys);
        }

        return keys;
    }
}

/// <summary>Enumerates records in the order of an index.</summary>
internal struct TableCursor<T>(RadixCursor leaves)
    where T : class
{
    private RadixCursor _leaves = leaves;

    public readonly T Current => (T)_leaves.Current.Value;

    /// <summary>The current record's key in the index.</summary>
    public readonly byte[] Key => _leaves.Current.Key;

    /// <summary>Advances to the next record; false at the end.</summary>
    public bool MoveNext() => _leaves.MoveNext();

    /// <summary>Makes the cursor usable in <c>foreach</c>.</summary>
    public readonly TableCursor<T> GetEnumerator() => this;
}
