using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Server.Subscriptions;
using Praetor.State;

namespace Praetor.Server.ChangeStreams;

/// <summary>
/// Keeps the recent writes of KV entries and instances for the change stream, and wakes the streams that wait for a
/// write. It keeps writes only while the state has an epoch (see <see cref="HistoryEpochs"/>). Thread-safe.
/// </summary>
internal sealed class ChangeStreamHistory(StateStore store, long memoryBytes, TimeProvider time)
    : IRecordObserver<CheckServiceNode>,
        IRecordObserver<DirEntry>,
        IRecordObserver<SystemMetadataEntry>
{
    // A client that was away for longer reads the state again. Without this limit, a quiet cluster would return a
    // deleted secret for months.
    private static readonly TimeSpan HistoryAgeMax = TimeSpan.FromHours(1);

    // With a heap of 1 GiB, the history holds about 100,000 small writes. The oldest writes are dropped at the limit.
    private readonly long _bytesMax = Math.Clamp(
        MemoryShares.OfCaches.ChangeStreamHistory.ToBytes(memoryBytes),
        1024 * 1024,
        128 * 1024 * 1024
    );

    // Guards the following fields, and the histories of the tables.
    private readonly Lock _gate = new();
    private readonly ChangeStreamWaiters _waiters = new();
    private long _weight;

    // Only the apply loop writes the epoch, so that loop may read it without the lock.
    private ulong _epoch;
    private bool _isRestored;

    /// <summary>
    /// The time of the log entry that the apply loop is applying. The server's own clock would make old writes new
    /// again when the server replays its log.
    /// </summary>
    public GoTime AppendedAt { private get; set; }

    public TableHistory<DirEntry> Entries { get; } = new();

    public TableHistory<CheckServiceNode> Instances { get; } = new();

    /// <summary>A client gets the state again instead of a larger change, because a state comes in pages.</summary>
    public long ChangeBytesMax => _bytesMax / 4;

    /// <summary>The stored epoch or 0, and whether an operator may have restored it from a snapshot.</summary>
    public (ulong Value, bool IsRestored) Epoch
    {
        get
        {
            lock (_gate)
            {
                return (_epoch, _isRestored);
            }
        }
    }

    public long HistoryBytes
    {
        get
        {
            lock (_gate)
            {
                return _weight - Math.Min(Entries.Oldest?.Weight ?? _weight, Instances.Oldest?.Weight ?? _weight);
            }
        }
    }

    bool IRecordObserver<CheckServiceNode>.IsObserving => KeepsHistory;

    bool IRecordObserver<DirEntry>.IsObserving => KeepsHistory;

    bool IRecordObserver<SystemMetadataEntry>.IsObserving => true;

    private bool KeepsHistory => _epoch != 0;

    /// <summary>Returns the history after an index, or null if this server has no valid epoch.</summary>
    public HistoryWindow<T>? FindWindow<T>(TableHistory<T> history, ulong after)
        where T : class
    {
        lock (_gate)
        {
            ExpireLocked();
            return history.View is { } view && !_isRestored
                ? new(_epoch, history.Floor, history.Index, view, history.FindAfter(after))
                : null;
        }
    }

    /// <summary>Waits until a subject may have changed after an index. Cancelling the wait does not throw.</summary>
    /// <returns>
    /// The index up to which the subject is unchanged. The caller skips the history up to there, so writes to other
    /// subjects cost it nothing, and cannot push its cursor out of the history.
    /// </returns>
    public async ValueTask<ulong> WaitAsync<T>(
        TableHistory<T> history,
        WaitKey subject,
        ulong after,
        CancellationToken ended
    )
        where T : class
    {
        var waiter = new ChangeStreamWaiter(subject);
        lock (_gate)
        {
            if (history.Index != after)
            {
                return after;
            }

            _waiters.Add(waiter);
        }

        using var registration = ended.Register(() => waiter.Signal.TrySetResult());
        await waiter.Signal.Task;
        lock (_gate)
        {
            _waiters.Remove(waiter);
            return Math.Max(after, waiter.UnchangedUpTo ?? history.Index);
        }
    }

    /// <summary>Accepts the epoch of a snapshot, if the leader still had that epoch after the snapshot.</summary>
    public void ConfirmEpoch(ulong epoch, ulong leaderIndex)
    {
        lock (_gate)
        {
            if (epoch == _epoch && leaderIndex >= store.ReplacedAt)
            {
                _isRestored = false;
            }
        }
    }

    /// <summary>Frees the history under memory pressure. Streams that are waiting for a change lose nothing.</summary>
    public void DropHistory()
    {
        lock (_gate)
        {
            Entries.DropBefore(long.MaxValue);
            Instances.DropBefore(long.MaxValue);
        }
    }

    /// <summary>
    /// Drops the history of all keys. A search for the purged keys would stall the apply loop, and the history cannot
    /// have gaps anyway. Streams that are waiting for a change lose nothing.
    /// </summary>
    public void PurgeKeys()
    {
        lock (_gate)
        {
            Entries.DropBefore(long.MaxValue);
        }
    }

    /// <summary>The apply loop calls this after each batch, when it has reported all writes up to the index.</summary>
    public void Advance(ulong index)
    {
        if (KeepsHistory)
        {
            var view = store.View();
            lock (_gate)
            {
                Entries.Advance(index, view);
                Instances.Advance(index, view);
                ExpireLocked();
            }
        }
    }

    void IRecordObserver<CheckServiceNode>.Changed(
        ulong index,
        StateVersion version,
        IReadOnlyList<RecordWrite<CheckServiceNode>> changes,
        StateChange? whole
    )
    {
        // The store also reports the changes of config entries, which the change stream does not send.
        if (changes.Count == 0)
        {
            return;
        }

        var weight = WriteWeight.Estimate(changes);
        lock (_gate)
        {
            AppendLocked(Instances, index, changes, weight);
            _waiters.Take(changes, unchangedUpTo: index - 1);
        }

        _waiters.WakeTaken();
    }

    void IRecordObserver<DirEntry>.Changed(
        ulong index,
        StateVersion version,
        IReadOnlyList<RecordWrite<DirEntry>> changes,
        StateChange? whole
    )
    {
        var weight = WriteWeight.Measure(changes);
        lock (_gate)
        {
            AppendLocked(Entries, index, changes, weight);
            _waiters.Take(changes, unchangedUpTo: index - 1);
        }

        _waiters.WakeTaken();
    }

    void IRecordObserver<SystemMetadataEntry>.Changed(
        ulong index,
        StateVersion version,
        IReadOnlyList<RecordWrite<SystemMetadataEntry>> changes,
        StateChange? whole
    )
    {
        if (HistoryEpochs.Read(store.View()) != _epoch)
        {
            lock (_gate)
            {
                _isRestored &= !changes.Any(static it => it.After?.Key == HistoryEpochs.MetadataKey);
                RestartHistoryLocked(index);
            }

            _waiters.WakeTaken();
        }
    }

    void IRecordObserver<CheckServiceNode>.Replaced()
    {
        lock (_gate)
        {
            _isRestored = store.SavedAt != store.ReplacedAt;
            RestartHistoryLocked(store.ReplacedAt);
        }

        _waiters.WakeTaken();
    }

    // The store calls each observer, and the observer of the instances handles the snapshot for all tables.
    void IRecordObserver<DirEntry>.Replaced() { }

    void IRecordObserver<SystemMetadataEntry>.Replaced() { }

    private void AppendLocked<T>(
        TableHistory<T> history,
        ulong index,
        IReadOnlyList<RecordWrite<T>> writes,
        long weight
    )
        where T : class
    {
        history.Append(new HistoryEntry<T>(index, _weight, AppendedAt.ToDateTimeOffset().ToUnixTimeSeconds(), writes));
        history.Advance(index, store.View());
        _weight += weight;
        Entries.DropBefore(_weight - _bytesMax);
        Instances.DropBefore(_weight - _bytesMax);
    }

    private void ExpireLocked()
    {
        var oldest = (time.GetUtcNow() - HistoryAgeMax).ToUnixTimeSeconds();
        Entries.DropBefore(weight: 0, oldest);
        Instances.DropBefore(weight: 0, oldest);
    }

    private void RestartHistoryLocked(ulong index)
    {
        _epoch = HistoryEpochs.Read(store.View());
        var view = KeepsHistory ? store.View() : null;
        Entries.Restart(index, view);
        Instances.Restart(index, view);
        _waiters.TakeAll();
    }
}
