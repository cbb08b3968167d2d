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

    public long Bytes { get; private set; }

    /// <summary>No event after this time is missing. Zero until a log entry has provided a timestamp.</summary>
    public GoTime KnownSince { get; set; }

    public JournalEvent? Oldest => _start < _end ? _events[_start] : null;

    public EventQueueView View => new(new(_events, _start, _end - _start), KnownSince);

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
        Bytes += EstimateBytes(added);
    }

    public void DropOldest()
    {
        if (Oldest is { } dropped)
        {
            _events[_start++] = null;
            Bytes -= EstimateBytes(dropped);
            KnownSince = dropped.Time;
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
/// too.
/// </summary>
internal readonly record struct EventQueueView(ArraySegment<JournalEvent?> Events, GoTime KnownSince);
