using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// The replicated state. The apply loop writes through <see cref="Begin"/>, and any thread reads through
/// <see cref="View"/>. The store never waits and uses no clock or randomness, so equal logs produce equal states.
/// </summary>
public sealed class StateStore
{
    private readonly VersionedStore _versions = new(Schema.TreeCount);
    private readonly EntryBatch _batch;

    public StateStore() => _batch = new EntryBatch(_versions);

    /// <summary>About how much memory the records and their indexes take. From any thread.</summary>
    public long Bytes => _versions.Current.Bytes;

    /// <summary>The estimated memory of a state that is being read from a snapshot; 0 outside of a restore.</summary>
    public long RestoringBytes { get; set; }

    /// <summary>
    /// The number of registered watches. A waiting query has one for each key or prefix that it read.
    /// </summary>
    public int WatchCount => _versions.Watches.Count;

    /// <summary>
    /// The log index at which a snapshot last replaced the state, or 0. A client's lower index may refer to the earlier
    /// state. The apply loop sets it, and any thread may read it.
    /// </summary>
    public ulong ReplacedAt
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>
    /// The log index at which the snapshot of <see cref="ReplacedAt"/> was saved. An operator's restore gives a snapshot
    /// a higher index. Only the apply loop uses this property.
    /// </summary>
    public ulong SavedAt { get; set; }

    /// <summary>Differs after each change of a token, role or policy. From any thread; allocates nothing.</summary>
    public (long Epoch, ulong Index) AclVersion
    {
        get
        {
            var root = _versions.Current;
            return (
                root.Epoch,
                IndexTable.Max(root, IndexTable.AclTokens, IndexTable.AclRoles, IndexTable.AclPolicies)
            );
        }
    }

    /// <summary>
    /// Reports each change of an instance, by service, node and ID, and each change of a config entry. Called
    /// before the first entry is applied.
    /// </summary>
    public void ObserveInstances(IRecordObserver<CheckServiceNode> observer) =>
        _batch.Observers.Add(Schema.Instances, observer, relatedTree: Schema.ConfigEntries.Tree);

    public void ObserveKv(IRecordObserver<DirEntry> observer) => Observe(Schema.Kv, observer);

    public void ObserveMetadata(IRecordObserver<SystemMetadataEntry> observer) => Observe(Schema.Metadata, observer);

    /// <summary>
    /// Reports each change to a table. Each subscription topic should have a public method like
    /// <see cref="ObserveInstances"/>.
    /// </summary>
    internal void Observe<T>(Table<T> table, IRecordObserver<T> observer)
        where T : class => _batch.Observers.Add(table, observer);

    /// <summary>Returns an immutable view of the current state. Thread-safe.</summary>
    public StateView View() => new(_versions.Current, _versions.Watches);

    /// <summary>
    /// Begins the transaction of one log entry. Only the apply loop calls this, for one entry at a time.
    /// </summary>
    /// <param name="index">The entry's index, which becomes the ModifyIndex of changed records.</param>
    public StateTransaction Begin(ulong index) => new(_batch, index);

    /// <summary>
    /// Begins a dry run that shows what an entry would do. Dispose it without staging it. Thread-safe.
    /// </summary>
    public StateTransaction BeginTrial() => new(new EntryBatch(_versions.Copy()), index: 1);

    /// <summary>
    /// Makes all transactions visible that ended with <see cref="StateTransaction.Stage"/>. Only the apply loop calls
    /// this.
    /// </summary>
    public void Publish() => _batch.Publish();

    /// <summary>
    /// Begins to load a snapshot while the current state stays in use. See <see cref="StateRestore"/>.
    /// </summary>
    public StateRestore BeginRestore() => new(_versions, _batch.Observers);
}
