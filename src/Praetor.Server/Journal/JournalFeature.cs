namespace Praetor.Server.Journal;

/// <summary>Adds the methods of the journal, and the leader task that records an election.</summary>
internal static class JournalFeature
{
    /// <returns>The writer with which other features record events that change no record.</returns>
    public static JournalNotes AddTo(ServerCore core)
    {
        new JournalHandlers(
            core.Journal,
            core.Store,
            core.Proposals,
            core.Queries,
            core.Directory,
            core.Settings,
            core.Time
        ).AddTo(core.Methods);
        var notes = new JournalNotes(core.Proposals, core.Settings);
        notes.AddTo(core.LeaderTasks);
        return notes;
    }
}
