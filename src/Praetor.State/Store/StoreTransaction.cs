using Praetor.Foundation;

namespace Praetor.State.Store;

/// <summary>
/// Collects changes to any number of trees, which become visible together or not at all. Reads through the transaction
/// see its own writes.
/// </summary>
internal sealed class StoreTransaction : StoreView
{
    // The estimated size of a leaf, of the array for its key, and of its share of the inner nodes.
    private const int LeafBytes = 96;

    private readonly StoreRoot _origin;
    private readonly long _stamp;
    private readonly bool _isWatched;
    private readonly RadixTreeBuilder?[] _builders;
    private readonly List<TouchedKey> _touched = [];

    /// <param name="origin">The root from which the transaction starts.</param>
    /// <param name="stamp">A number that is unique among the transactions of the store.</param>
    /// <param name="isWatched">Whether queries may watch the keys that are written.</param>
    public StoreTransaction(StoreRoot origin, long stamp, bool isWatched)
    {
        _origin = origin;
        _stamp = stamp;
        _isWatched = isWatched;
        _builders = new RadixTreeBuilder?[origin.TreeCount];
        Bytes = origin.Bytes;
    }

    /// <summary>The root from which the transaction started.</summary>
    public StoreRoot Origin => _origin;

    /// <summary>The keys that were written so far, in order. A key may occur several times.</summary>
    public List<TouchedKey> Touched => _touched;

    /// <summary>
    /// The value for <see cref="StoreRoot.Bytes"/> of the next root. This class counts the keys, and the tables add the
    /// sizes of their records.
    /// </summary>
    public long Bytes { get; set; }

    /// <summary>
    /// The number of bytes by which the tables have enlarged single records. Removed bytes are not subtracted.
    /// </summary>
    public long EnlargedBytes { get; set; }

    /// <inheritdoc/>
    public override RadixTree Tree(int tree) => _builders[tree]?.Current ?? _origin.Tree(tree);

    /// <summary>Inserts a value, and returns the value that it replaces, or null.</summary>
    public object? Set(int tree, byte[] key, object value)
    {
        var replaced = Builder(tree).Set(new RadixLeaf(key, value));
        Bytes += replaced is null ? LeafBytes + key.Length : 0;
        Touch(tree, key, replaced);
        return replaced?.Value;
    }

    /// <summary>Removes a value and returns it. Returns null if the key does not exist.</summary>
    public object? Remove(int tree, ReadOnlySpan<byte> key)
    {
        var leaf = Builder(tree).Remove(key);
        if (leaf is not null)
        {
            TouchRemoved(tree, leaf);
        }

        return leaf?.Value;
    }

    /// <summary>Removes all values whose keys begin with the prefix, and returns a cursor over them.</summary>
    public RadixCursor RemovePrefix(int tree, ReadOnlySpan<byte> prefix)
    {
        var removed = Builder(tree).RemovePrefix(prefix, out var count);

        // Growing by doubling would need up to three times the memory. The eighth is for the writes that follow.
        _touched.EnsureCapacity(_touched.Count + count + (count / 8));
        var leaves = RadixCursor.Below(removed);
        while (leaves.MoveNext())
        {
            TouchRemoved(tree, leaves.Current);
        }

        return RadixCursor.Below(removed);
    }

    /// <summary>Undoes the latest writes, until <see cref="Touched"/> has the given length again.</summary>
    public void RollBackTo(int writes)
    {
        Invariant.Check(_isWatched, "Only writes that were recorded can be undone.");
        while (_touched.Count > writes)
        {
            var (tree, key, replaced) = _touched[^1];
            _touched.RemoveAt(_touched.Count - 1);
            _ = replaced is null ? Builder(tree).Remove(key) : Builder(tree).Set(replaced);
        }
    }

    /// <summary>Returns the new root. Do not use the transaction afterwards.</summary>
    public StoreRoot Finish()
    {
        var trees = new RadixTree[_builders.Length];
        for (var tree = 0; tree < trees.Length; tree++)
        {
            trees[tree] = _builders[tree]?.Finish() ?? _origin.Tree(tree);
        }

        Invariant.Check(trees.Length == _origin.TreeCount, "A transaction keeps all trees.");
        return new StoreRoot(trees, _origin.Epoch, _origin.Version + 1) { Bytes = Bytes };
    }

    private void TouchRemoved(int tree, RadixLeaf leaf)
    {
        Bytes -= LeafBytes + leaf.Key.Length;
        Touch(tree, leaf.Key, leaf);
    }

    private void Touch(int tree, byte[] key, RadixLeaf? replaced)
    {
        if (_isWatched)
        {
            _touched.Add(new TouchedKey(tree, key, replaced));
        }
    }

    private RadixTreeBuilder Builder(int tree) => _builders[tree] ??= new RadixTreeBuilder(_origin.Tree(tree), _stamp);
}
