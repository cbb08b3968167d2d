namespace Praetor.State;

/// <summary>
/// Receives every change of the records of one table, log entry by log entry. A watch only says that something changed:
/// two entries in quick succession are one change to it. Called by the loop that applies the log, after the new version
/// was published; must not wait.
/// </summary>
public interface IRecordObserver<T>
    where T : class
{
    /// <summary>Whether changes are wanted at the moment; false costs a commit nothing.</summary>
    bool IsObserving { get; }

    /// <summary>One entry of the log changed records of the table.</summary>
    /// <param name="index">The entry's index.</param>
    /// <param name="version">The first version of the state that has the changes.</param>
    /// <param name="changes">The changed records, in the order of the table's keys; never empty.</param>
    /// <param name="whole">
    /// The state around the entry, for what is derived from other tables too; null if the observer has named none.
    /// </param>
    void Changed(ulong index, StateVersion version, IReadOnlyList<RecordWrite<T>> changes, StateChange? whole);

    /// <summary>The whole state was replaced by a snapshot.</summary>
    void Replaced();
}

/// <summary>A record before and after one entry of the log; one of the two may be null.</summary>
public readonly record struct RecordWrite<T>(T? Before, T? After)
    where T : class;

/// <summary>A version of the state.</summary>
/// <param name="Epoch">Grows when the whole state is replaced.</param>
/// <param name="Number">Grows with each batch of entries that was published since then.</param>
public readonly record struct StateVersion(long Epoch, long Number)
{
    /// <summary>Whether this version has everything that the other has.</summary>
    public bool Includes(StateVersion other) => Epoch > other.Epoch || (Epoch == other.Epoch && Number >= other.Number);
}

/// <summary>
/// The state before and after one entry of the log. An observer must not keep it: it holds a whole version.
/// </summary>
public sealed record StateChange(StateView Before, StateView After);
