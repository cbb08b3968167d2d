namespace Praetor.Consensus.Log;

/// <summary>
/// The disk changes of one batch of steps. The writer stores the term and vote, performs the operations in order, and
/// syncs. A write is complete only when all earlier writes are complete.
/// </summary>
/// <param name="Sequence">Numbers the writes, from 1, without gaps.</param>
internal sealed record LogWrite(ulong Sequence)
{
    /// <summary>The term and vote at the end of the batch; null if they have not changed.</summary>
    public HardState? State { get; set; }

    public List<LogOperation> Operations { get; } = [];
}

/// <summary>The term and the vote. They are written atomically, or a term could have two leaders.</summary>
internal sealed record HardState(Term Term, ServerId? Vote);

internal abstract record LogOperation
{
    /// <summary>Adds the entry after the last.</summary>
    internal sealed record Append(LogEntry Entry) : LogOperation;

    /// <summary>
    /// Removes this entry and all later entries, because they conflict with a new leader's log. The term belongs to the
    /// preceding entry.
    /// </summary>
    internal sealed record TruncateFrom(LogIndex Index, Term PreviousTerm) : LogOperation;

    /// <summary>
    /// A snapshot covers everything up to here: these entries may be deleted, whole segments at a time.
    /// </summary>
    internal sealed record CompactTo(LogIndex Index) : LogOperation;

    /// <summary>A snapshot replaces the whole log; the next entry follows it.</summary>
    internal sealed record Reset(LogIndex SnapshotIndex, Term SnapshotTerm) : LogOperation;
}
