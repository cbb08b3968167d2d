using Praetor.Foundation;
using Praetor.State.Store;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

/// <summary>
/// One immutable version of the whole state. Any thread may read it for as long as needed, while writes continue. Each
/// query returns the index for blocking queries, which is 0 if nothing was ever written. If a query is given a watch
/// set, it adds the keys on which its result depends.
/// </summary>
/// <remarks>
/// A query returns the index of a whole table wherever Consul does. Its watch still fires only for the requested
/// records, so a change to other records of the table does not end a blocking query.
/// </remarks>
public sealed partial class StateView
{
    private readonly StoreView _view;

    internal StateView(StoreView view, WatchRegistry watches)
    {
        _view = view;
        Watches = watches;
    }

    /// <summary>
    /// The committed version. A view of an open transaction has no such version, and cannot be watched.
    /// </summary>
    internal StoreRoot Root
    {
        get
        {
            Invariant.Check(_view is StoreRoot, "Only what was committed is watched.");
            return (StoreRoot)_view;
        }
    }

    /// <summary>Orders this version among the changes that an <see cref="IRecordObserver{T}"/> receives.</summary>
    public StateVersion Version => new(Root.Epoch, Root.Version);

    internal WatchRegistry Watches { get; }

    private void WatchIndex(WatchSet? watch, string name) =>
        watch?.AddKey(this, Schema.Indexes.Tree, IndexTable.Key(name));
}

/// <summary>The result of a query, with its index.</summary>
/// <typeparam name="T">The type of the result.</typeparam>
/// <param name="Index">The index that a blocking query passes to wait for the next change.</param>
/// <param name="Value">The result of the query.</param>
public readonly record struct Indexed<T>(ulong Index, T Value);
