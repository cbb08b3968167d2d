using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Praetor.State.Store;

namespace Praetor.State.Tables;

/// <summary>
/// Values that are computed from the records with one prefix. A value is made by the first reader and kept beside the
/// branch of the tree that holds the records, which is another one as soon as one of them has changed. From any thread.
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
    public TValue Of(StoreView view, ReadOnlySpan<byte> prefix) =>
        view.Tree(table.Tree).Covering(prefix) switch
        {
            null => _empty,
            // The branches of a transaction under way still change.
            var branch => view is StoreRoot
                ? _values.GetOrAdd(branch, static (it, values) => values.Compute(it), this)
                : Compute(branch),
        };

    private TValue Compute(RadixNode branch) =>
        compute(StateView.ListOf(new TableCursor<TRecord>(RadixCursor.Below(branch))));
}
