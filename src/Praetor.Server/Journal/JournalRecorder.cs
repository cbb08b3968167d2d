using System.Threading.Channels;
using Praetor.Consensus.Log;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Journal;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>
/// Derives this server's journal from the log entries that it applies. See
/// docs/decisions/0008-the-journal-is-derived.md. Only the apply loop uses this class, unless a member says otherwise.
/// </summary>
internal sealed class JournalRecorder(JournalSettings settings, JournalFile file)
{
    // Each channel keeps only its newest index, because its reader compares states.
    private readonly Channel<ulong> _gaps = CreateSignal();
    private readonly Channel<ulong> _changes = CreateSignal();

    // Guards the fields below against FillGap, which cannot wait for the next log entry of an idle cluster.
    private readonly Lock _gate = new();
    private readonly JournalCore _core = new(settings);
    private volatile JournalView _view = new JournalCore(settings).ViewAt(0);
    private GoTime _time;

    /// <summary>The journal after the last batch of entries. From any thread.</summary>
    public JournalView View => _view;

    /// <summary>The indexes of the snapshots whose earlier events this server lacks, for <see cref="JournalCopy"/>.</summary>
    public ChannelReader<ulong> Gaps => _gaps.Reader;

    /// <summary>Has an item after each new <see cref="View"/>, for <see cref="JournalExport"/>.</summary>
    public ChannelReader<ulong> Changes => _changes.Reader;

    /// <summary>Records an accepted command while its transaction is still open.</summary>
    public void Record(StateTransaction transaction, LogEntry entry, ReadOnlySpan<byte> command)
    {
        if (settings.IsOn)
        {
            lock (_gate)
            {
                AdvanceLocked(entry.AppendedAt);
                RecordLocked(transaction, command);
            }
        }
    }

    public void Publish(ulong index)
    {
        lock (_gate)
        {
            _view = _core.ViewAt(index);
        }

        _changes.Writer.TryWrite(index);
    }

    /// <summary>
    /// Captures the journal for a snapshot. The returned function writes the journal file, and may run on any thread.
    /// </summary>
    public Func<ValueTask> Capture(ulong index)
    {
        SavedJournal? saved;
        lock (_gate)
        {
            saved = settings.IsOn ? _core.Save(index) : null;
        }

        return () => file.ReplaceAsync(saved);
    }

    /// <summary>
    /// Loads the journal for a restored snapshot. The journal starts empty if its file ends before the snapshot. In
    /// that case the server may have missed a purge, or the state comes from an archive with different tokens.
    /// </summary>
    public void Restore(StateView state, ulong index)
    {
        var saved = settings.IsOn ? file.Load() : null;
        var hasGap = settings.IsOn && !(saved?.Index >= index);
        lock (_gate)
        {
            _time = default;
            _core.Load(saved ?? SavedJournal.Empty, index, hasGap);
            _core.Keep(KeptKeys.Load(state.SystemMetadata(null, KeptKeys.MetadataKey).Value, settings));
            _core.KeepSubjects(state);
        }

        if (hasGap)
        {
            _gaps.Writer.TryWrite(index);
        }
    }

    /// <summary>Adds the events that another server had before a snapshot. From any thread.</summary>
    /// <param name="index">The index from <see cref="Gaps"/>.</param>
    /// <param name="earlier">Null if no server has sent its events.</param>
    /// <param name="readState">Returns the current state.</param>
    public void FillGap(ulong index, SavedJournal? earlier, Func<StateView> readState)
    {
        lock (_gate)
        {
            _core.FillGap(index, earlier ?? SavedJournal.Empty, readState());
            _view = _core.ViewAt(_view.Index);
        }
    }

    private static Channel<ulong> CreateSignal() =>
        Channel.CreateBounded<ulong>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });

    private void RecordLocked(StateTransaction transaction, ReadOnlySpan<byte> command)
    {
        var part = 0;
        EventAuthor? author = null;
        if ((MessageType)(command[0] & ~Command.IgnoreUnknownFlag) == MessageType.Journal)
        {
            Add(WireRecords.Decode<JournalEvent>(command[1..]), FindAuthorLocked(transaction, command));
        }

        foreach (var change in transaction.ListChanges())
        {
            if (change.After is SystemMetadataEntry { Key: KeptKeys.MetadataKey } prefixes)
            {
                _core.Keep(KeptKeys.Load(prefixes, settings));
            }

            if (
                change is { Before: null, After: AclToken created }
                && CommandAuthor.ReadSubject(command) is [_, ..] subject
            )
            {
                _core.Subjects = _core.Subjects.SetItem(created.AccessorID, subject);
                author = new("", "", created.AuthMethod, subject);
            }

            if (ChangeEvents.FromChange(change, _core.Kept) is { } changed)
            {
                Add(changed, author ??= FindAuthorLocked(transaction, command));
            }

            if (change is { Before: AclToken deleted, After: null })
            {
                _core.Subjects = _core.Subjects.Remove(deleted.AccessorID);
            }
        }

        void Add(JournalEvent it, EventAuthor by) =>
            _core.Add(
                it with
                {
                    Index = transaction.Index,
                    Part = part++,
                    Time = _time,
                    AccessorID = by.AccessorId,
                    Author = by.Description,
                    AuthMethod = by.AuthMethod,
                    Subject = by.Subject,
                }
            );
    }

    /// <summary>The events share the strings of the token, so they allocate nothing for their author.</summary>
    private EventAuthor FindAuthorLocked(StateTransaction transaction, ReadOnlySpan<byte> command)
    {
        var accessor = CommandAuthor.Read(command);
        if (accessor.Length == 0 || transaction.View.AclTokenByAccessor(accessor) is not { } token)
        {
            return new(accessor, "", "", "");
        }

        var subject = token.AuthMethod.Length > 0 ? _core.Subjects.GetValueOrDefault(accessor) : null;
        return new(token.AccessorID, ChangeEvents.Shortened(token.Description), token.AuthMethod, subject ?? "");
    }

    /// <summary>An entry without a timestamp inherits the time of the previous entry.</summary>
    private void AdvanceLocked(GoTime time)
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

    private readonly record struct EventAuthor(
        string AccessorId,
        string Description,
        string AuthMethod,
        string Subject
    );
}
