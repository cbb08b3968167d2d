using Praetor.Model.Catalog;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// The replicated state: what the log's entries made so far. One loop applies entries, through <see cref="Begin"/>;
/// any thread reads, through <see cref="View"/>. It never waits, and uses neither a clock nor randomness: equal entries
/// give equal states.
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

    /// <summary>How many watches are registered: one for each thing that each waiting query looked at.</summary>
    public int WatchCount => _versions.Watches.Count;

    /// <summary>
    /// The log index at which a snapshot last replaced the content; 0 if none has. A client with a lower index may have
    /// it from the content before. Set by the loop that applies, read from any thread.
    /// </summary>
    public ulong ReplacedAt
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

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
    /// Reports each change of an instance, by service, node and ID, and each change of a configuration entry. Called
    /// before the first entry is applied.
    /// </summary>
    public void ObserveInstances(IRecordObserver<CheckServiceNode> observer) =>
        _batch.Observers.Add(Schema.Instances, observer, relatedTree: Schema.ConfigEntries.Tree);

    /// <summary>
    /// Reports each change of any table. A topic of subscriptions gets a public method like
    /// <see cref="ObserveInstances"/>.
    /// </summary>
    internal void Observe<T>(Table<T> table, IRecordObserver<T> observer)
        where T : class => _batch.Observers.Add(table, observer);

    /// <summary>The state as it is now, for as long as the caller keeps it. From any thread.</summary>
    public StateView View() => new(_versions.Current, _versions.Watches);

    /// <summary>Begins to apply one entry of the log. One at a time, from the loop that applies.</summary>
    /// <param name="index">The entry's index: what it changes is marked with it.</param>
    public StateTransaction Begin(ulong index) => new(_batch, index);

    /// <summary>
    /// Begins a transaction that shows what an entry would do now. It is disposed without being staged. From any
    /// thread.
    /// </summary>
    public StateTransaction BeginTrial() => new(new EntryBatch(_versions.Copy()), index: 1);

    /// <summary>
    /// Makes the transactions visible that ended with <see cref="StateTransaction.Stage"/>. From the loop that applies.
    /// </summary>
    public void Publish() => _batch.Publish();

    /// <summary>
    /// Begins to build other content, record by record, while the present one stays in use; see
    /// <see cref="StateRestore"/>.
    /// </summary>
    public StateRestore BeginRestore() => new(_versions, _batch.Observers);
}
