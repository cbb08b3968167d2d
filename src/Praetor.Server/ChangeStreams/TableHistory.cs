using Praetor.Foundation.Bytes;
using Praetor.Model.ChangeStreams;
using Praetor.State;

namespace Praetor.Server.ChangeStreams;

/// <summary>The recent writes to one table. Guarded by the lock of <see cref="ChangeStreamHistory"/>.</summary>
internal sealed class TableHistory<T>
    where T : class
{
    // Sorted by index. The slots before _first belong to dropped entries, and only those are null.
    private readonly List<HistoryEntry<T>?> _entries = [];
    private int _first;

    /// <summary>The history has every write after this index.</summary>
    public ulong Floor { get; private set; }

    /// <summary>The history has every write up to this index.</summary>
    public ulong Index { get; private set; }

    /// <summary>The state at <see cref="Index"/>, or null while the server keeps no history.</summary>
    public StateView? View { get; private set; }

    public HistoryEntry<T>? Oldest => _first < _entries.Count ? _entries[_first] : null;

    public void Restart(ulong index, StateView? view)
    {
        DropBefore(long.MaxValue);
        Floor = index;
        Advance(index, view);
    }

    public void Advance(ulong index, StateView? view)
    {
        Index = index;
        View = view;
    }

    public void Append(HistoryEntry<T> entry)
    {
        if (_entries is [.., { } newest])
        {
            newest.Next = entry;
        }

        _entries.Add(entry);
    }

    /// <summary>Drops the oldest entries, for as long as they are below the weight or before the time.</summary>
    public void DropBefore(long weight, long unixSeconds = long.MinValue)
    {
        while (Oldest is { } oldest && (oldest.Weight < weight || oldest.UnixSeconds < unixSeconds))
        {
            Floor = oldest.Index;
            _entries[_first++] = null;
        }

        if (_first > _entries.Count / 2)
        {
            _entries.RemoveRange(0, _first);
            _first = 0;
        }
    }

    /// <summary>Returns the first entry with a higher index, or null.</summary>
    public HistoryEntry<T>? FindAfter(ulong index)
    {
        var first = _first;
        for (var end = _entries.Count; first < end; )
        {
            var middle = (first + end) / 2;
            if (_entries[middle]?.Index <= index)
            {
                first = middle + 1;
            }
            else
            {
                end = middle;
            }
        }

        return first < _entries.Count ? _entries[first] : null;
    }
}

/// <summary>The writes of one log entry to one table. Any thread may use it.</summary>
/// <param name="weight">The sum of <see cref="Subscriptions.WriteWeight"/> over all earlier log entries.</param>
/// <param name="unixSeconds">When the leader appended the log entry.</param>
internal sealed class HistoryEntry<T>(ulong index, long weight, long unixSeconds, IReadOnlyList<RecordWrite<T>> writes)
    where T : class
{
    public ulong Index => index;

    public long Weight => weight;

    public long UnixSeconds => unixSeconds;

    public IReadOnlyList<RecordWrite<T>> Writes => writes;

    public HistoryEntry<T>? Next { get; set; }

    /// <summary>The event that was built last. Streams with the same subject and rules share it and its JSON.</summary>
    public SharedChange? Shared { get; set; }
}

internal sealed record SharedChange(ChangeAudience Audience, ChangeSet Change);

/// <summary>The streams that get the same event. Their prefix is the start of its first key, which saves a copy.</summary>
internal readonly record struct ChangeAudience(ulong RulesHash, ByteString FirstKey, int PrefixLength);

/// <summary>
/// A history at one moment, from a cursor on. It needs no lock. Do not keep it across a wait, because it keeps a whole
/// state and all later entries in memory.
/// </summary>
internal readonly record struct HistoryWindow<T>(
    ulong Epoch,
    ulong Floor,
    ulong Index,
    StateView View,
    HistoryEntry<T>? First
)
    where T : class;
