using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// A thread-safe cache of values that are computed from the records with a prefix. The cache key is the subtree that
/// holds the records. Any change replaces that subtree, which invalidates the value.
/// </summary>
/// <param name="table">Holds the records.</param>
/// <param name="compute">
/// Gets the view and the records in order. Its result must depend only on those records, and is never changed.
/// </param>
internal sealed class BranchValues<
    TRecord,
    [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicParameterlessConstructor)] TValue
>(Table<TRecord> table, TValue empty, Func<StoreView, TableCursor<TRecord>, TValue> compute)
    where TRecord : class
    where TValue : class
{
    private readonly ConditionalWeakTable<RadixNode, TValue> _values = [];

    /// <summary>Creates a cache whose function gets the records as a list.</summary>
    public BranchValues(Table<TRecord> table, Func<List<TRecord>, TValue> compute)
        : this(table, compute([]), (_, records) => compute(StateView.ToList(records))) { }

    /// <summary>The value of the records whose keys begin with the prefix.</summary>
    public TValue Get(StoreView view, ReadOnlySpan<byte> prefix) =>
        view.Tree(table.Tree).Covering(prefix) switch
        {
            null => empty,
            // An open transaction can still modify its nodes in place, so its values are not cached.
            var branch => view is StoreRoot
                ? _values.GetOrAdd(
                    branch,
                    static (it, from) => from.Values.Compute(from.View, it),
                    (Values: this, View: view)
                )
                : Compute(view, branch),
        };

    private TValue Compute(StoreView view, RadixNode branch) => compute(view, new(RadixCursor.Below(branch)));
}
