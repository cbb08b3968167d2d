using Praetor.Foundation;
using Praetor.State.Observers;
using Praetor.State.Store;
using Praetor.State.Watches;

namespace Praetor.State;

/// <summary>
/// The log entries that are applied and not yet published. They share one transaction of the store, so a node of a tree
/// is copied once for all of them. Used by the loop that applies the log.
/// </summary>
internal sealed class EntryBatch(VersionedStore versions)
{
    // A batch is published at this many writes, or replaying a long log would keep every replaced record. The limit
    // also keeps the list of writes off the large object heap.
    private const int WritesMax = 2000;

    private StoreTransaction? _writes;
    private ulong _lastIndex;

    // How many writes the batch had when the open entry began; null between entries.
    private int? _savepoint;
    private long _bytesAtSavepoint;

    public StoreObservers Observers { get; } = new();

    public WatchRegistry Watches => versions.Watches;

    /// <summary>Begins an entry, which sees the writes of the entries before it.</summary>
    public StoreTransaction BeginEntry()
    {
        Invariant.Check(_savepoint is null, "There is one writer.");
        _writes ??= versions.Begin();
        _savepoint = _writes.Touched.Count;
        _bytesAtSavepoint = _writes.Bytes;
        return _writes;
    }

    /// <summary>Ends the open entry and keeps its writes.</summary>
    public void KeepEntry(ulong index)
    {
        var (writes, savepoint) = EndEntry();
        _lastIndex = index;
        // Subscribers get one event for each entry.
        if (Observers.WantsAny(writes, savepoint) || writes.Touched.Count >= WritesMax)
        {
            Publish();
        }
    }

    /// <summary>Ends the open entry and undoes its writes.</summary>
    public void DiscardEntry()
    {
        var (writes, savepoint) = EndEntry();
        if (savepoint > 0)
        {
            writes.RollBackTo(savepoint);
            writes.Bytes = _bytesAtSavepoint;
            return;
        }

        versions.Abort(writes);
        _writes = null;
    }

    /// <summary>
    /// Makes the kept entries visible, wakes the queries that watch their writes, and notifies the observers.
    /// </summary>
    public void Publish()
    {
        Invariant.Check(_savepoint is null, "A batch is published only when no log entry is partly applied.");
        if (_writes is not { } writes)
        {
            return;
        }

        _writes = null;
        versions.Commit(writes);
        // Check the observers after publishing. An observer that starts later reads the new version itself.
        Observers.Changed(_lastIndex, writes, new StateView(versions.Current, Watches));
    }

    private (StoreTransaction Writes, int Savepoint) EndEntry()
    {
        Invariant.Check(_savepoint is not null, "An entry ends once.");
        var entry = (_writes!, _savepoint.Value); // Not null: set with the savepoint.
        _savepoint = null;
        return entry;
    }
}
