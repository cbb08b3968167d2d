namespace Praetor.Server.Journal;

/// <summary>Adds the methods and loops of the journal, and the leader task that records an election.</summary>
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
        var copy = new JournalCopy(core.Journal, core.Store, core.Raft, core.Directory, core.Settings, core.Seams);
        copy.AddTo(core.Methods);
        core.Loops.Add(("journal-copy", copy.RunAsync));
        if (core.Seams.JournalSink is { } sink)
        {
            var export = new JournalExport(sink);
            core.Loops.Add(("journal-export", stopping => export.RunAsync(core.Journal, core.Time, stopping)));
        }

        var notes = new JournalNotes(core.Proposals, core.Settings);
        notes.AddTo(core.LeaderTasks);
        return notes;
    }
}
