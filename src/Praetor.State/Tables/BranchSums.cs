using System.Runtime.CompilerServices;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// Sums over the records with one prefix. Large sums are kept beside their branches, so after a write only the branches on its path are added up
/// again. From any thread.
/// </summary>
/// <param name="tree">Holds the records.</param>
/// <param name="bytesOf">Depends on nothing but the record.</param>
internal sealed class BranchSums<TRecord>(int tree, Func<TRecord, long> bytesOf)
    where TRecord : class
{
    // A few usual records, which are measured as fast as a sum is kept.
    private const long KeptMin = 16 * 1024;

    private readonly ConditionalWeakTable<RadixNode, StrongBox<long>> _sums = [];

    /// <remarks>Nothing is kept for a transaction under way, whose branches still change.</remarks>
    public long Of(StoreView view, ReadOnlySpan<byte> prefix) =>
        Below(view.Tree(tree).Covering(prefix), keeps: view is StoreRoot);

    // Recursive: a tree is at most as deep as its keys are long, and those of the catalog have three names of 1 KiB.
    private long Below(RadixNode? node, bool keeps)
    {
        if (node is null)
        {
            return 0;
        }

        if (_sums.TryGetValue(node, out var kept))
        {
            return kept.Value;
        }

        var sum = node is RadixLeaf leaf ? bytesOf((TRecord)leaf.Value) : Below(node.Inner?.Terminal, keeps);
        var position = 0;
        while (node.Inner?.Next(ref position) is { } child)
        {
            sum += Below(child, keeps);
        }

        if (keeps && sum >= KeptMin)
        {
            _sums.TryAdd(node, new(sum));
        }

        return sum;
    }
}
