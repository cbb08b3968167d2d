using Praetor.Consensus.Log;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>
/// Derives this server's journal from the log entries that it applies. See
/// docs/decisions/0008-the-journal-is-derived.md. Only the apply loop uses this class, except for <see cref="View"/>.
/// </summary>
internal sealed class JournalRecorder(JournalSettings settings, JournalFile file)
{
    private JournalCore _core = new(settings);
    private volatile JournalView _view = new JournalCore(settings).ViewAt(0);
    private GoTime _time;

    /// <summary>The journal after the last batch of entries. From any thread.</summary>
    public JournalView View => _view;

    /// <summary>Records an accepted command while its transaction is still open.</summary>
    public void Record(StateTransaction transaction, LogEntry entry, ReadOnlySpan<byte> command)
    {
        if (!settings.IsOn)
        {
            return;
        }

        Advance(entry.AppendedAt);
        var part = 0;
        if ((MessageType)(command[0] & ~Command.IgnoreUnknownFlag) == MessageType.Journal)
        {
            Add(WireRecords.Decode<JournalEvent>(command[1..]), CommandAuthor.Read(command));
        }

        string? author = null;
        foreach (var change in transaction.ListChanges())
        {
            if (change.After is SystemMetadataEntry { Key: KeptKeys.MetadataKey } prefixes)
            {
                _core.Keep(KeptKeys.Load(prefixes, settings));
            }

            if (ChangeEvents.FromChange(change, _core.Kept) is { } changed)
            {
                Add(changed, author ??= CommandAuthor.Read(command));
            }
        }

        void Add(JournalEvent it, string accessorId) =>
            _core.Add(it with { Index = transaction.Index, Part = part++, Time = _time, AccessorID = accessorId });
    }

    public void Publish(ulong index) => _view = _core.ViewAt(index);

    /// <summary>
    /// Captures the journal for a snapshot. The returned function writes the journal file, and may run on any thread.
    /// </summary>
    public Func<ValueTask> Capture(ulong index)
    {
        var saved = settings.IsOn ? _core.Save(index) : null;
        return () => file.ReplaceAsync(saved);
    }

    /// <summary>
    /// Loads the journal for a restored snapshot. The journal starts empty if its file ends before the snapshot. In
    /// that case the server may have missed a purge, or the state comes from an archive with different tokens.
    /// </summary>
    public void Restore(StateView state, ulong index)
    {
        (_core, _time) = (new JournalCore(settings), default);
        if (settings.IsOn && file.Load() is { } saved && saved.Index >= index)
        {
            _core.Load(saved, index);
        }

        _core.Keep(KeptKeys.Load(state.SystemMetadata(null, KeptKeys.MetadataKey).Value, settings));
    }

    /// <summary>An entry without a timestamp inherits the time of the previous entry.</summary>
    private void Advance(GoTime time)
    {
        if (time.IsZero)
        {
            return;
        }

        if (time.Seconds != _time.Seconds)
        {
            _core.Advance(time);
        }

        _time = time;
    }
}
