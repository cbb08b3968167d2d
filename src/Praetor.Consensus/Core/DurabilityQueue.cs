using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation;

namespace Praetor.Consensus.Core;

/// <summary>
/// Tracks the unconfirmed disk writes, the last entry of each write, and the messages that wait for the writes.
/// </summary>
internal sealed class DurabilityQueue
{
    private readonly List<PendingWrite> _pending = [];
    private readonly Queue<(ulong Sequence, RaftMessage Message)> _heldBack = new();

    /// <summary>The sequence number of the last requested write. Numbers start at 1.</summary>
    public ulong Last { get; private set; }

    /// <summary>All writes up to this sequence number are durable.</summary>
    public ulong Persisted { get; private set; }

    public bool IsIdle => _pending.Count == 0;

    /// <summary>When the oldest unconfirmed write was requested; null if there is none.</summary>
    public TimeSpan? OldestSince => _pending.Count > 0 ? _pending[0].Since : null;

    /// <summary>Registers a new write and returns its sequence number.</summary>
    public ulong Begin(TimeSpan now)
    {
        _pending.Add(new PendingWrite(++Last, now));
        return Last;
    }

    /// <summary>Records that the newest write contains an entry.</summary>
    public void Appended(LogIndex index) => _pending[^1].LastEntry = index;

    /// <summary>Records a truncation, so that pending writes do not report the removed entries as durable.</summary>
    public void TruncatedFrom(LogIndex index)
    {
        foreach (var pending in _pending)
        {
            if (pending.LastEntry >= index)
            {
                pending.LastEntry = index.Previous;
            }
        }
    }

    /// <summary>Marks all writes up to a sequence number as durable.</summary>
    /// <returns>The last entry that these writes made durable, or null if there is none.</returns>
    public LogIndex? Complete(ulong sequence)
    {
        Invariant.Check(sequence <= Last, "Only what was asked for is confirmed.");
        Invariant.Check(sequence >= Persisted, "Writes are confirmed in their order.");
        LogIndex? durable = null;
        while (_pending.Count > 0 && _pending[0].Sequence <= sequence)
        {
            if (_pending[0].LastEntry > default(LogIndex))
            {
                durable = _pending[0].LastEntry;
            }

            _pending.RemoveAt(0);
        }

        Persisted = sequence;
        return durable;
    }

    public void HoldBack(RaftMessage message) => _heldBack.Enqueue((Last, message));

    /// <summary>Takes the next message whose writes are durable.</summary>
    public bool TryRelease([NotNullWhen(true)] out RaftMessage? message)
    {
        message = _heldBack.TryPeek(out var head) && head.Sequence <= Persisted ? _heldBack.Dequeue().Message : null;
        return message is not null;
    }

    private sealed class PendingWrite(ulong sequence, TimeSpan since)
    {
        public ulong Sequence { get; } = sequence;

        public TimeSpan Since { get; } = since;

        public LogIndex LastEntry { get; set; }
    }
}
