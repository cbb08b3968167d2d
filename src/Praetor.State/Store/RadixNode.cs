using System.Runtime.CompilerServices;

namespace Praetor.State.Store;

/// <summary>A node of the tree: a leaf with a key and its value, or an inner node that branches.</summary>
internal abstract class RadixNode
{
    /// <summary>
    /// This node as an inner node, or null for a leaf. This takes one comparison, whereas a cast would search the base
    /// classes.
    /// </summary>
    public RadixInner? Inner => this is RadixLeaf ? null : Unsafe.As<RadixInner>(this);
}

/// <summary>
/// An immutable key and value. Each write creates a new leaf, so reference equality shows that a key is unchanged.
/// </summary>
/// <remarks>A leaf stores its whole key, so splitting or merging the paths above it never changes the leaf.</remarks>
internal sealed class RadixLeaf(byte[] key, object value) : RadixNode
{
    public readonly byte[] Key = key;
    public readonly object Value = value;
}

/// <summary>
/// A branch: the keys below share <see cref="Path"/>, and differ in the byte that follows it. A key that ends
/// here is the <see cref="Terminal"/>.
/// </summary>
/// <remarks>
/// Unlike in the paper, the compressed path is not stored on the edge. It is the first <see cref="PathLength"/> bytes
/// of the key of a current or former descendant. This saves an array, and a node does not change when the edge above it
/// is split. An unchanged subtree therefore stays the same object, which watches rely on.
/// </remarks>
internal abstract class RadixInner : RadixNode
{
    /// <summary>Identifies the transaction that owns this copy. Only the owner may modify the node in place.</summary>
    public readonly long Stamp;

    protected readonly byte[] PathSource;
    public readonly int PathLength;
    public RadixLeaf? Terminal;

    /// <summary>How many children, without the terminal.</summary>
    public int Count;

    protected RadixInner(byte[] pathSource, int pathLength, long stamp)
    {
        PathSource = pathSource;
        PathLength = pathLength;
        Stamp = stamp;
    }

    protected RadixInner(RadixInner origin, long stamp)
        : this(origin.PathSource, origin.PathLength, stamp) => Terminal = origin.Terminal;

    /// <summary>The common prefix of all keys in this subtree.</summary>
    public ReadOnlySpan<byte> Path => PathSource.AsSpan(0, PathLength);

    /// <summary>Whether <see cref="Add"/> needs a <see cref="Grow"/> first.</summary>
    public abstract bool IsFull { get; }

    /// <summary>Whether so few children are left that the next smaller kind holds them with room to spare.</summary>
    public abstract bool IsSparse { get; }

    /// <summary>The child for the byte, or null.</summary>
    public abstract RadixNode? Child(byte branch);

    /// <summary>A reference to an existing child, through which the owner can replace it.</summary>
    public abstract ref RadixNode? Slot(byte branch);

    /// <summary>Adds a child for an unused byte. Only the owning transaction may call this.</summary>
    public abstract void Add(byte branch, RadixNode child);

    /// <summary>Removes an existing child. Only the owning transaction may call this.</summary>
    public abstract void Remove(byte branch);

    /// <summary>A copy that the transaction owns.</summary>
    public abstract RadixInner Copy(long stamp);

    /// <summary>A copy of the next larger kind.</summary>
    public abstract RadixInner Grow(long stamp);

    /// <summary>A copy of the next smaller kind.</summary>
    public abstract RadixInner Shrink(long stamp);

    /// <summary>Returns the next child and advances the position, which starts at 0. Returns null at the end.</summary>
    public abstract RadixNode? Next(ref int position);

    /// <summary>The position of the first child whose byte is at least the given one.</summary>
    public abstract int Position(byte branch);
}
