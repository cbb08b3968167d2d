using System.Runtime.InteropServices;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.State.Store;

namespace Praetor.State;

/// <summary>
/// Applies one entry of the Raft log to the state. Its methods see each other's writes. Readers see either all of the
/// writes or none. The loop that applies the log uses this class.
/// </summary>
/// <remarks>
/// All random values and timestamps were chosen before the entry was proposed, and are part of the entry. A method that
/// returns an error may already have made some writes. The caller must then dispose the transaction without committing
/// it.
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

    /// <summary>The Raft index of the entry that is being applied.</summary>
    public ulong Index { get; }

    /// <summary>
    /// The keys whose sessions ended in this transaction, each with its lock delay. The state has no clock, so the
    /// leader enforces the delays.
    /// </summary>
    public IReadOnlyList<LockDelay> LockDelays => _lockDelays;

    /// <summary>
    /// In a trial run, the number of bytes that the transaction has added to the records of clients. Removed bytes are
    /// not subtracted, because many entries that are proposed together can each remove the same record.
    /// </summary>
    public long EnlargedBytes => _store.EnlargedBytes;

    /// <summary>The keys that sessions acquired in this transaction.</summary>
    public ReadOnlySpan<ByteString> LockedKeys => CollectionsMarshal.AsSpan(_lockedKeys);

    /// <summary>The sessions that this transaction invalidated because of their checks or nodes.</summary>
    public ReadOnlySpan<Invalidation> Invalidations => CollectionsMarshal.AsSpan(_invalidations);

    /// <summary>
    /// The state including this transaction's writes so far. The nodes and checks that are joined to service instances
    /// are not updated yet. Read this view only while the transaction is open.
    /// </summary>
    public StateView View => new(_store, _batch.Watches);

    /// <summary>
    /// Keeps all writes. Later transactions see them at once. Readers see them no later than at the next
    /// <see cref="StateStore.Publish"/>.
    /// </summary>
    public void Stage()
    {
        JoinInstances();
        _isOver = true;
        _batch.KeepEntry(Index);
    }

    /// <summary>Keeps all writes, and publishes them now together with the writes that were staged before.</summary>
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
/// <param name="Key">The key of the KV entry.</param>
/// <param name="Delay">How long the key cannot be acquired. The delay is positive, and at most a minute.</param>
public readonly record struct LockDelay(ByteString Key, GoDuration Delay);

/// <summary>A session that was invalidated without a request to destroy it.</summary>
/// <param name="Session">The ID of the session.</param>
/// <param name="Reason">The reason for the log, which names the check or the node.</param>
public readonly record struct Invalidation(string Session, string Reason);
