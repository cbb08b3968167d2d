using Praetor.Foundation;

namespace Praetor.State.Store;

/// <summary>
/// An immutable, thread-safe ordered map from byte keys to objects, implemented as a persistent adaptive radix tree. A
/// <see cref="RadixTreeBuilder"/> creates modified copies.
/// </summary>
/// <remarks>
/// Leis, Kemper, Neumann: The Adaptive Radix Tree (ICDE 2013), for the four sizes of nodes. Values are objects and not
/// a type parameter so that one root can hold all tables; <c>Table</c> gives them their type.
/// </remarks>
internal readonly struct RadixTree(RadixNode? root, int count)
{
    public readonly RadixNode? Root = root;

    /// <summary>The number of keys in the tree.</summary>
    public readonly int Count = count;

    /// <summary>The leaf of a key, or null.</summary>
    public RadixLeaf? Find(ReadOnlySpan<byte> key)
    {
        // The descent compares only the branch bytes. The full key is compared at the leaf.
        var node = Root;
        while (node?.Inner is { } inner)
        {
            if (inner.PathLength >= key.Length)
            {
                node = inner.PathLength == key.Length ? inner.Terminal : null;
                break;
            }

            node = inner.Child(key[inner.PathLength]);
        }

        return node is RadixLeaf leaf && leaf.Key.AsSpan().SequenceEqual(key) ? leaf : null;
    }

    /// <summary>
    /// The smallest subtree that holds all keys with the prefix and no others; null if there are none. It is the same
    /// object in two versions of the tree exactly if nothing with the prefix was changed in between.
    /// </summary>
    public RadixNode? Covering(ReadOnlySpan<byte> prefix)
    {
        var node = Root;
        while (node?.Inner is { } inner && inner.PathLength < prefix.Length)
        {
            node = inner.Child(prefix[inner.PathLength]);
        }

        return node switch
        {
            RadixLeaf leaf when leaf.Key.AsSpan().StartsWith(prefix) => leaf,
            RadixInner inner when inner.Path.StartsWith(prefix) => inner,
            _ => null,
        };
    }

    /// <summary>The leaf with the longest key that the given key begins with; null if there is none.</summary>
    public RadixLeaf? LongestPrefix(ReadOnlySpan<byte> key)
    {
        var found = new List<RadixLeaf>();
        CollectAddPrefixes(key, found);
        return found.LastOrDefault();
    }

    /// <summary>
    /// Adds the leaves whose keys the given key begins with, the shortest first. The time is linear in the length of
    /// the key.
    /// </summary>
    public void CollectAddPrefixes(ReadOnlySpan<byte> key, List<RadixLeaf> found)
    {
        var (node, compared) = (Root, 0);
        while (node?.Inner is { } inner && key[compared..].StartsWith(inner.Path[compared..]))
        {
            if (inner.Terminal is { } terminal)
            {
                found.Add(terminal);
            }

            compared = inner.PathLength;
            node = compared < key.Length ? inner.Child(key[compared]) : null;
        }

        if (node is RadixLeaf leaf && key.StartsWith(leaf.Key))
        {
            found.Add(leaf);
        }
    }

    /// <summary>All leaves whose keys begin with the prefix, in order of their bytes.</summary>
    public RadixCursor Prefix(ReadOnlySpan<byte> prefix) => RadixCursor.Below(Covering(prefix));

    /// <summary>All leaves whose keys are the given one or greater, in order of their bytes.</summary>
    public RadixCursor From(ReadOnlySpan<byte> key) => RadixCursor.From(Root, key);

    /// <summary>Checks the tree's structural invariants, for tests.</summary>
    public void CheckShape()
    {
        var count = 0;
        CheckShape(Root, [], ref count);
        Invariant.Check(count == Count, "A tree knows how many keys it holds.");
    }

    private static void CheckShape(RadixNode? node, ReadOnlySpan<byte> path, ref int count)
    {
        if (node is RadixLeaf leaf)
        {
            Invariant.Check(leaf.Key.AsSpan().StartsWith(path), "A leaf's key begins with the path to it.");
            count++;
        }
        else if (node is RadixInner inner)
        {
            Invariant.Check(inner.Path.StartsWith(path), "A node's path begins with its parent's.");
            Invariant.Check(
                inner.Count + (inner.Terminal is null ? 0 : 1) >= 2,
                "A branch has at least two keys below it."
            );
            if (inner.Terminal is { } terminal)
            {
                Invariant.Check(
                    terminal.Key.AsSpan().SequenceEqual(inner.Path),
                    "A terminal's key is the node's path."
                );
                count++;
            }

            for (var branch = 0; branch <= byte.MaxValue; branch++)
            {
                CheckShape(inner.Child((byte)branch), [.. inner.Path, (byte)branch], ref count);
            }
        }
    }
}
