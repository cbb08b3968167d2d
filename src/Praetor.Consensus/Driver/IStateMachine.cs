using Praetor.Consensus.Log;

namespace Praetor.Consensus.Driver;

/// <summary>
/// The replicated state machine that committed entries are applied to. Called by the apply loop only, one call at a
/// time, from its own thread; entries come in the order of their indexes, each once in the life of the process, and
/// only after they are committed.
/// </summary>
public interface IStateMachine
{
    /// <summary>
    /// The last applied entry that a leader must no longer send, because a follower might be unable to apply it or an
    /// earlier entry. A follower that lacks the entry gets a snapshot instead. Any thread may read this property.
    /// </summary>
    LogIndex ReplayFloor => default;

    /// <summary>
    /// Applies a command. It must be a function of the state and the entry alone: no clock, randomness or ids.
    /// Barriers, no-ops and configurations are not handed over.
    /// </summary>
    /// <returns>The result for the caller that proposed the entry on this server; null if there is none.</returns>
    /// <remarks>An exception here ends the process: the states of the servers would diverge.</remarks>
    ApplyResult? Apply(LogEntry entry);

    /// <summary>
    /// Called after each batch of entries, for work that is done once per batch, such as publishing a root and waking
    /// watchers. Proposers get their results afterwards.
    /// </summary>
    /// <param name="applied">The last index of the batch, of whatever type.</param>
    void BatchApplied(LogIndex applied);

    /// <summary>
    /// Captures the state at the last applied entry, immutably. Must be quick: the apply loop waits for it. Later
    /// entries are applied while the captured state is written.
    /// </summary>
    ISnapshotSource Snapshot();

    /// <summary>Replaces the whole state with the output of <see cref="ISnapshotSource.WriteAsync"/>.</summary>
    /// <param name="state">Read to its end; its bytes have been checked against their checksum.</param>
    /// <param name="index">The last index the snapshot covers.</param>
    void Restore(Stream state, LogIndex index);
}

/// <summary>
/// The result of a command. Each state machine derives its own result types, and Raft only passes them to the proposer.
/// </summary>
public abstract record ApplyResult;

/// <summary>The state machine's state at one index. Disposed when it has been written, or writing it failed.</summary>
public interface ISnapshotSource : IDisposable
{
    /// <summary>Writes the state. Called once, from another thread than the apply loop's.</summary>
    /// <param name="destination">Receives the state. It may pause, so that writes to the log are not delayed.</param>
    /// <param name="stopping">Cancels the snapshot and discards the partial output.</param>
    ValueTask WriteAsync(Stream destination, CancellationToken stopping);
}
