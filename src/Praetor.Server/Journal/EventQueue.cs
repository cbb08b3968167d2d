using Praetor.Foundation.Wire;
using Praetor.Model.Journal;

namespace Praetor.Server.Journal;

/// <summary>
/// A queue of events in log order, with a single writer. Views share the array without copying it. The writer appends
/// beyond the end of a view, and inside a view it only clears the oldest slots and removes values. Pure.
/// </summary>
internal sealed class EventQueue
{
    // The fixed memory cost of an event: the record, its array slot, and the headers of its usual strings and arrays.
    private const int EventBytes = 256;

    private JournalEvent?[] _events = [];
    private int _start;
    private int _end;

    // The number of events that this server has derived itself, including dropped ones. The newest events are those.
    private long _recorded;

    // How many of those a snapshot has removed. Older events in the queue are from a file or from another server.
    private long _replaced;
    private bool _hasDropped;

    public long Bytes { get; private set; }

    /// <summary>No event after this time is missing. Zero until a log entry has provided a timestamp.</summary>
    public GoTime KnownSince { get; set; }

    public JournalEvent? Oldest => _start < _end ? _events[_start] : null;

    public EventQueueView View => new(new(_events, _start, _end - _start), KnownSince, _recorded, _replaced);

    /// <summary>The memory that an event holds if it shares nothing with the state or with other events.</summary>
    public static long EstimateBytes(JournalEvent it) =>
        EventBytes
        + it.Name.Length
        + (
            2L
            * (
                it.Node.Length
                + it.Service.Length
                + it.Status.Length
                + it.Detail.Length
                + it.AccessorID.Length
                + it.Author.Length
                + it.AuthMethod.Length
                + it.Subject.Length
            )
        )
        + (it.Before?.Value?.Length ?? 0)
        + (it.After?.Value?.Length ?? 0);

    public static JournalEvent WithoutValues(JournalEvent it) =>
        it with
        {
            HasValues = false,
            Before = null,
            After = null,
        };

    public void Add(JournalEvent added)
    {
        if (_end == _events.Length)
        {
            var count = _end - _start;
            var events = new JournalEvent?[Math.Max(16, 2 * count)];
            Array.Copy(_events, _start, events, 0, count);
            (_events, _start, _end) = (events, 0, count);
        }

        _events[_end++] = added;
        _recorded++;
        Bytes += EstimateBytes(added);
    }

    /// <summary>Replaces all events with saved ones. They do not count as recorded, so they are not exported again.</summary>
    public void Replace(IEnumerable<JournalEvent> events, GoTime knownSince)
    {
        _replaced = _recorded;
        Fill(events, knownSince);
    }

    private void Fill(IEnumerable<JournalEvent> events, GoTime knownSince)
    {
        JournalEvent[] all = [.. events];
        _events = all;
        _start = 0;
        _end = all.Length;
        _hasDropped = false;
        Bytes = all.Sum(EstimateBytes);
        KnownSince = knownSince;
    }

    /// <summary>Inserts the events before a snapshot, unless an event after the snapshot has been dropped already.</summary>
    public void Prepend(SavedEvents earlier)
    {
        if (!_hasDropped && !earlier.KnownSince.IsZero)
        {
            Fill(
                [.. earlier.Events ?? [], .. View.Events.OfType<JournalEvent>()],
                KnownSince.IsZero || earlier.KnownSince < KnownSince ? earlier.KnownSince : KnownSince
            );
        }
    }

    /// <summary>Completes the events that were recorded before the subjects of their authors were known.</summary>
    public void AddSubjects(IReadOnlyDictionary<string, string> subjects)
    {
        foreach (ref var it in _events.AsSpan(_start.._end))
        {
            if (it is { Subject: "", AuthMethod: not "" } && subjects.TryGetValue(it.AccessorID, out var subject))
            {
                Bytes -= EstimateBytes(it);
                it = it with { Subject = subject };
                Bytes += EstimateBytes(it);
            }
        }
    }

    public void DropOldest()
    {
        if (Oldest is { } dropped)
        {
            _events[_start++] = null;
            Bytes -= EstimateBytes(dropped);
            KnownSince = dropped.Time;
            _hasDropped = true;
        }
    }

    public void RemoveValues(Func<JournalEvent, bool> isSelected)
    {
        foreach (ref var it in _events.AsSpan(_start.._end))
        {
            if (it is { HasValues: true } && isSelected(it))
            {
                Bytes -= EstimateBytes(it);
                it = WithoutValues(it);
                Bytes += EstimateBytes(it);
            }
        }
    }
}

/// <summary>
/// A reader's view of an event queue. A slot becomes null when its event is dropped, and all older slots are then null
/// too. <c>Recorded</c> counts the events that this server has derived since its start, and <c>Replaced</c>
/// counts those before the last snapshot that it has loaded.
/// </summary>
internal readonly record struct EventQueueView(
    ArraySegment<JournalEvent?> Events,
    GoTime KnownSince,
    long Recorded,
    long Replaced
);
