namespace Praetor.State;

/// <summary>
/// Receives the changes to one table separately for each log entry, unlike a watch, which can merge changes. The apply
/// loop calls it after publishing the new version, so it must not block.
/// </summary>
public interface IRecordObserver<T>
    where T : class
{
    /// <summary>While this is false, the observer adds no cost to a commit.</summary>
    bool IsObserving { get; }

    /// <summary>One entry of the log changed records of the table.</summary>
    /// <param name="index">The entry's index.</param>
    /// <param name="version">The first version of the state that has the changes.</param>
    /// <param name="changes">The changed records, sorted by key. Empty only if just the related table changed.</param>
    /// <param name="whole">
    /// The whole state before and after the entry. Null unless the observer was added with a related table.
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
