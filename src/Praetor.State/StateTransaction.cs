using System.Runtime.InteropServices;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.State.Store;

namespace Praetor.State;

/// <summary>
/// What one entry of the log does to the state. Its methods see each other's writes; readers see them
/// all at once, or never. Used by the loop that applies the log.
/// </summary>
/// <remarks>
/// Everything random or timed was decided before the entry was proposed and stands in it. A method that refuses may
/// have written a part: the caller then disposes the transaction without committing.
/// </remarks>
public sealed partial class StateTransaction : IDisposable
{
    private readonly EntryBatch _batch;
    private readonly StoreTransaction _store;
    private readonly int _firstWrite;
    private readonly List<LockDelay> _lockDelays = [];
    private List<ByteString>? _lockedKeys;
    private List<Invalidation>? _invalidations;
    private bool _isOver;

    internal StateTransaction(EntryBatch batch, ulong index)
    {
        _batch = batch;
        _store = batch.BeginEntry();
        _firstWrite = _store.Touched.Count;
        Index = index;
    }

    /// <summary>The index of the entry.</summary>
    public ulong Index { get; }

    /// <summary>
    /// The keys whose sessions ended in this transaction, and how long they must not be locked: the leader keeps the
    /// time, the state does not know it.
    /// </summary>
    public IReadOnlyList<LockDelay> LockDelays => _lockDelays;

    /// <summary>
    /// Of a trial: how much it has added to the records of clients. What it has removed is not subtracted, since many
    /// entries that are proposed together can each remove the same record.
    /// </summary>
    public long EnlargedBytes => _store.EnlargedBytes;

    /// <summary>The keys that sessions acquired in this transaction.</summary>
    public ReadOnlySpan<ByteString> LockedKeys => CollectionsMarshal.AsSpan(_lockedKeys);

    /// <summary>The sessions that this transaction ended because of their checks or nodes.</summary>
    public ReadOnlySpan<Invalidation> Invalidations => CollectionsMarshal.AsSpan(_invalidations);

    /// <summary>
    /// The state with what this transaction wrote so far, except for the nodes and checks of instances. Only to read
    /// while the transaction is open.
    /// </summary>
    public StateView View => new(_store, _batch.Watches);

    /// <summary>
    /// Keeps all writes. Later transactions see them at once, and readers at <see cref="StateStore.Publish"/> at the
    /// latest.
    /// </summary>
    public void Stage()
    {
        JoinInstances();
        _isOver = true;
        _batch.KeepEntry(Index);
    }

    /// <summary>Keeps all writes, and publishes them now with those that were staged before.</summary>
    public void Commit()
    {
        Stage();
        _batch.Publish();
    }

    /// <summary>Discards all writes, unless they were staged or committed.</summary>
    public void Dispose()
    {
        if (!_isOver)
        {
            _isOver = true;
            _batch.DiscardEntry();
        }
    }
}

/// <summary>A key that lost its lock because its session ended.</summary>
/// <param name="Key">The key.</param>
/// <param name="Delay">How long it cannot be acquired; more than nothing, at most a minute.</param>
public readonly record struct LockDelay(ByteString Key, GoDuration Delay);

/// <summary>A session that ended without a request to destroy it.</summary>
/// <param name="Session">Its ID.</param>
/// <param name="Reason">For the log; names the check or node.</param>
public readonly record struct Invalidation(string Session, string Reason);
