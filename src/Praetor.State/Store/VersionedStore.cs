using Praetor.Foundation;
using Praetor.State.Watches;

namespace Praetor.State.Store;

/// <summary>
/// Holds the current root. One writer publishes the next one; readers on any thread take the current one. Only the loop
/// that applies the log begins and commits transactions; <see cref="Current"/> may be read from any thread.
/// </summary>
internal sealed class VersionedStore
{
    private StoreRoot _current;
    private StoreTransaction? _open;
    private long _stamps;

    /// <param name="trees">How many trees a root has.</param>
    public VersionedStore(int trees)
    {
        _current = new StoreRoot(new RadixTree[trees], epoch: 0);
        Watches = new WatchRegistry(trees, () => Current);
    }

    private VersionedStore(VersionedStore original) =>
        // The original uses only positive stamps, so the copy never modifies the original's nodes in place.
        (_current, Watches, _stamps) = (original.Current, original.Watches, long.MinValue);

    /// <summary>The newest root that was committed.</summary>
    public StoreRoot Current => Volatile.Read(ref _current);

    /// <summary>The queries that wait for changes.</summary>
    public WatchRegistry Watches { get; }

    /// <summary>A store with the current content, for a transaction that will be aborted. From any thread.</summary>
    public VersionedStore Copy() => new(this);

    /// <summary>Begins the next version. One at a time.</summary>
    public StoreTransaction Begin()
    {
        Invariant.Check(_open is null, "There is one writer.");
        return _open = new StoreTransaction(Current, NextStamp(), isWatched: true);
    }

    /// <summary>
    /// Publishes the version that the transaction made, then wakes the queries that watch a key it changed.
    /// </summary>
    public void Commit(StoreTransaction transaction)
    {
        Invariant.Check(_open == transaction, "What is committed was begun, and once.");
        _open = null;
        var root = transaction.Finish();
        Volatile.Write(ref _current, root);
        Watches.Committed(transaction.Origin, root, transaction.Touched);
    }

    /// <summary>Discards the version that the transaction made.</summary>
    public void Abort(StoreTransaction transaction)
    {
        Invariant.Check(_open == transaction, "What is aborted was begun, and once.");
        _open = null;
    }

    /// <summary>Begins new content, for <see cref="Replace"/>; the current one stays in use meanwhile.</summary>
    public StoreTransaction BeginReplacement() =>
        new(new StoreRoot(new RadixTree[Current.TreeCount], Current.Epoch + 1), NextStamp(), isWatched: false);

    /// <summary>Publishes new content in the place of the old, and wakes all watchers.</summary>
    public void Replace(StoreTransaction content)
    {
        Invariant.Check(_open is null, "There is one writer.");
        Invariant.Check(
            content.Origin.Epoch == Current.Epoch + 1,
            "Content is replaced by what was made to follow it."
        );
        Volatile.Write(ref _current, content.Finish());
        Watches.Abandoned();
    }

    // Atomic, because a restore may build its state on another thread.
    private long NextStamp() => Interlocked.Increment(ref _stamps);
}
