using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation;

namespace Praetor.Consensus.Core;

/// <summary>
/// The writes that were requested and not confirmed, the last entry that each will make durable, and the messages that
/// wait for them.
/// </summary>
internal sealed class DurabilityQueue
{
    private readonly List<PendingWrite> _pending = [];
    private readonly Queue<(ulong Sequence, RaftMessage Message)> _heldBack = new();

    /// <summary>The newest write asked for; they are numbered from 1.</summary>
    public ulong Last { get; private set; }

    /// <summary>The newest write that is durable, and all before it.</summary>
    public ulong Persisted { get; private set; }

    public bool IsIdle => _pending.Count == 0;

    /// <summary>When the oldest unconfirmed write was requested; null if there is none.</summary>
    public TimeSpan? OldestSince => _pending.Count > 0 ? _pending[0].Since : null;

    /// <summary>A new write is requested.</summary>
    public ulong Begin(TimeSpan now)
    {
        _pending.Add(new PendingWrite(++Last, now));
        return Last;
    }

    /// <summary>The newest write holds an entry.</summary>
    public void Appended(LogIndex index) => _pending[^1].LastEntry = index;

    /// <summary>Entries from an index on were truncated: writes that hold them no longer make them durable.</summary>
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

    /// <summary>The writes up to one are durable.</summary>
    /// <returns>The last entry that they made durable; null if they held none that still counts.</returns>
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
