using System.Runtime.CompilerServices;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// Computes a sum or a maximum over the records with a prefix, and remembers it for each large subtree. After a change,
/// only the subtrees on the path to the changed key are computed again. Thread-safe.
/// </summary>
/// <param name="measure">Returns the value of one record.</param>
/// <param name="combine">Must be associative, and the default value must be its identity.</param>
internal sealed class BranchTotals<TRecord, TValue>(Func<TRecord, TValue> measure, Func<TValue, TValue, TValue> combine)
    where TRecord : class
    where TValue : struct
{
    // A smaller subtree is read in about a microsecond, which does not justify the 100 bytes of a remembered total.
    private const int KeptRecordsMin = 128;

    // Clients choose the keys, and therefore the depth of the tree. Deeper subtrees are read without recursion.
    private const int DepthMax = 64;

    private readonly ConditionalWeakTable<RadixInner, StrongBox<(TValue Value, int Records)>> _totals = [];

    /// <summary>The total of the table's records whose keys begin with the prefix.</summary>
    public TValue Get(StoreView view, Table<TRecord> table, ReadOnlySpan<byte> prefix) =>
        // An open transaction can still modify its nodes in place, so its totals are not remembered.
        Compute(view.Tree(table.Tree).Covering(prefix), view is StoreRoot ? DepthMax : 0).Value;

    private (TValue Value, int Records) Compute(RadixNode? node, int depthLeft)
    {
        if (node is RadixLeaf leaf)
        {
            return (measure((TRecord)leaf.Value), 1);
        }

        if (node?.Inner is not { } inner || depthLeft == 0)
        {
            return ReadAll(node);
        }

        if (_totals.TryGetValue(inner, out var kept))
        {
            return kept.Value;
        }

        var total = Compute(inner.Terminal, depthLeft);
        var position = 0;
        while (inner.Next(ref position) is { } child)
        {
            var (value, records) = Compute(child, depthLeft - 1);
            total = (combine(total.Value, value), total.Records + records);
        }

        if (total.Records >= KeptRecordsMin)
        {
            _totals.TryAdd(inner, new(total));
        }

        return total;
    }

    private (TValue Value, int Records) ReadAll(RadixNode? node)
    {
        (TValue Value, int Records) total = default;
        foreach (var leaf in RadixCursor.Below(node))
        {
            total = (combine(total.Value, measure((TRecord)leaf.Value)), total.Records + 1);
        }

        return total;
    }
}
