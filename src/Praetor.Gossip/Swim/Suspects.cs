using System.Collections.Immutable;

namespace Praetor.Gossip.Swim;

/// <summary>Indexes the suspicions by node and by deadline, so that finding the next timeout needs no scan.</summary>
internal sealed class Suspects
{
    private readonly Dictionary<string, Suspicion> _byNode = new(StringComparer.Ordinal);
    private readonly SortedSet<(TimeSpan EndsAt, string Node)> _byEnd = new(
        Comparer<(TimeSpan EndsAt, string Node)>.Create(
            static (a, b) => a.EndsAt != b.EndsAt ? a.EndsAt.CompareTo(b.EndsAt) : string.CompareOrdinal(a.Node, b.Node)
        )
    );

    /// <summary>When the next suspicion times out.</summary>
    public TimeSpan NextDeadline =>
        _byEnd.Count == 0 ? TimeSpan.MaxValue
        : _byEnd.Min.EndsAt > HeldUntil ? _byEnd.Min.EndsAt
        : HeldUntil;

    /// <summary>No suspicion times out before this time.</summary>
    public TimeSpan HeldUntil { get; set; }

    /// <summary>Immutable, so that each view of the pool can have it without a copy.</summary>
    public ImmutableSortedSet<string> Names { get; private set; } =
        ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    public Suspicion? Find(string node) => _byNode.GetValueOrDefault(node);

    /// <summary>Adds a suspicion. The node must not be suspected already.</summary>
    public void Add(string node, Suspicion suspicion)
    {
        _byNode.Add(node, suspicion);
        Names = Names.Add(node);
        _byEnd.Add((suspicion.Deadline, node));
    }

    /// <summary>Counts another accuser; false if that changes nothing.</summary>
    public bool Confirm(string node, Suspicion suspicion, string accuser)
    {
        var before = suspicion.Deadline;
        if (!suspicion.Confirm(accuser))
        {
            return false;
        }

        _byEnd.Remove((before, node));
        _byEnd.Add((suspicion.Deadline, node));
        return true;
    }

    /// <summary>Ends the suspicion against a node, if there is one.</summary>
    public void Remove(string node)
    {
        if (_byNode.Remove(node, out var suspicion))
        {
            _byEnd.Remove((suspicion.Deadline, node));
            Names = Names.Remove(node);
        }
    }

    /// <summary>The next node whose suspicion has timed out; null if there is none.</summary>
    public string? Due(TimeSpan now) => now >= NextDeadline ? _byEnd.Min.Node : null;
}
