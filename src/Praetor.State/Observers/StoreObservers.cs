using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Observers;

/// <summary>Tells each observer what a transaction did to its table. Used by the loop that applies the log.</summary>
internal sealed class StoreObservers
{
    private static readonly Comparer<byte[]> BytesOrder = Comparer<byte[]>.Create(
        static (left, right) => left.AsSpan().SequenceCompareTo(right)
    );

    private readonly List<Observation> _observations = [];

    /// <summary>Adds an observer, before the first entry is applied. A table may have several.</summary>
    /// <remarks>
    /// With a related tree, the observer is called for the changes of that tree too, even if none of its records has
    /// changed.
    /// </remarks>
    public void Add<T>(Table<T> table, IRecordObserver<T> observer, int? relatedTree = null)
        where T : class =>
        _observations.Add(
            new Observation(
                () => observer.IsObserving,
                write => write.Tree == table.Tree || write.Tree == relatedTree,
                (index, writes, after) =>
                {
                    var changes = WritesTo(table, writes, after.Root);
                    if (changes is not null || (relatedTree is { } related && Touches(writes, related)))
                    {
                        var whole = relatedTree is null
                            ? null
                            : new StateChange(new StateView(writes.Origin, after.Watches), after);
                        observer.Changed(index, after.Version, changes ?? [], whole);
                    }
                },
                observer.Replaced
            )
        );

    /// <summary>Whether an observer wants to know of one of the transaction's writes from the savepoint on.</summary>
    public bool WantsAny(StoreTransaction writes, int savepoint)
    {
        foreach (var observation in _observations)
        {
            if (observation.IsObserving() && writes.Touched.FindIndex(savepoint, observation.IsOfTable) >= 0)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Reports a published transaction.</summary>
    /// <param name="index">The index of its last entry.</param>
    /// <param name="writes">The committed transaction.</param>
    /// <param name="after">The version that it made.</param>
    public void Changed(ulong index, StoreTransaction writes, StateView after)
    {
        foreach (var observation in _observations)
        {
            if (observation.IsObserving())
            {
                observation.Report(index, writes, after);
            }
        }
    }

    /// <summary>Reports that a snapshot has replaced the whole state.</summary>
    public void Replaced() => _observations.ForEach(static observation => observation.Replaced());

    private static bool Touches(StoreTransaction writes, int tree) =>
        writes.Touched.Exists(write => write.Tree == tree);

    /// <summary>
    /// The records that differ between the transaction's origin and its result, by key; null if none does.
    /// </summary>
    private static List<RecordWrite<T>>? WritesTo<T>(Table<T> table, StoreTransaction writes, StoreView after)
        where T : class
    {
        // A key that was written several times is touched several times.
        SortedDictionary<byte[], RecordWrite<T>>? changes = null;
        foreach (var (tree, key, _) in writes.Touched)
        {
            if (tree != table.Tree)
            {
                continue;
            }

            var write = new RecordWrite<T>(table.Find(writes.Origin, key), table.Find(after, key));
            if (!ReferenceEquals(write.Before, write.After))
            {
                changes ??= new SortedDictionary<byte[], RecordWrite<T>>(BytesOrder);
                changes[key] = write;
            }
        }

        return changes is null ? null : [.. changes.Values];
    }

    private sealed record Observation(
        Func<bool> IsObserving,
        Predicate<TouchedKey> IsOfTable,
        Action<ulong, StoreTransaction, StateView> Report,
        Action Replaced
    );
}
