namespace Praetor.State.Store;

/// <summary>What queries read from: a published root, or the unfinished work of a transaction.</summary>
internal abstract class StoreView
{
    /// <summary>The tree with the number that the schema gave it.</summary>
    public abstract RadixTree Tree(int tree);
}

/// <summary>One version of all tables. Immutable: a reader may keep it as long as it needs.</summary>
internal sealed class StoreRoot : StoreView
{
    private readonly RadixTree[] _trees;

    /// <param name="trees">The trees, by number. The root takes ownership of the array.</param>
    /// <param name="epoch">Increases with each snapshot restore.</param>
    /// <param name="version">The version within the epoch.</param>
    public StoreRoot(RadixTree[] trees, long epoch, long version = 0)
    {
        _trees = trees;
        Epoch = epoch;
        Version = version;
    }

    /// <summary>Increases with each snapshot restore. Transactions do not change it.</summary>
    public long Epoch { get; }

    /// <summary>The number of transactions since the epoch began.</summary>
    public long Version { get; }

    /// <summary>About how much memory all trees and their records take.</summary>
    public long Bytes { get; init; }

    public int TreeCount => _trees.Length;

    /// <inheritdoc/>
    public override RadixTree Tree(int tree) => _trees[tree];
}

/// <summary>A key that a transaction wrote to or removed.</summary>
/// <param name="Tree">The number of its tree.</param>
/// <param name="Key">The key.</param>
/// <param name="Replaced">What the key held before this write; null if it is new.</param>
internal readonly record struct TouchedKey(int Tree, byte[] Key, RadixLeaf? Replaced);
