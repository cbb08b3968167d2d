using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// A thread-safe cache of values that are computed from the records with a prefix. The cache key is the subtree that
/// holds the records. Any change replaces that subtree, which invalidates the value.
/// </summary>
/// <param name="table">Holds the records.</param>
/// <param name="compute">Gets the records in order. Its result depends on nothing else, and is never changed.</param>
internal sealed class BranchValues<
    TRecord,
    [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicParameterlessConstructor)] TValue
>(Table<TRecord> table, Func<List<TRecord>, TValue> compute)
    where TRecord : class
    where TValue : class
{
    private readonly TValue _empty = compute([]);
    private readonly ConditionalWeakTable<RadixNode, TValue> _values = [];

    /// <summary>The value of the records whose keys begin with the prefix.</summary>
    public TValue Get(StoreView view, ReadOnlySpan<byte> prefix) =>
        view.Tree(table.Tree).Covering(prefix) switch
        {
            null => _empty,
            // An open transaction can still modify its nodes in place, so its values are not cached.
            var branch => view is StoreRoot
                ? _values.GetOrAdd(branch, static (it, values) => values.Compute(it), this)
                : Compute(branch),
        };

    private TValue Compute(RadixNode branch) =>
        compute(StateView.ToList(new TableCursor<TRecord>(RadixCursor.Below(branch))));
}
