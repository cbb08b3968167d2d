using System.Collections.Immutable;

namespace Praetor.Gossip.Swim;

/// <summary>
/// The nodes, by name and in the random order in which they are probed. A new node is put at a random place, so that it
/// is first probed after half a round on average (SWIM, section 4.3).
/// </summary>
/// <remarks>
/// The collections are immutable, so a reader may hold <see cref="Nodes"/> for as long as it likes. Copied tables share
/// their memory, which lets a simulation of 10,000 tables fit on one host.
/// </remarks>
internal sealed class MemberTable(string self, Random random)
{
    private ImmutableList<SwimNode> _nodes = [];
    private ImmutableSortedDictionary<string, int> _places = ImmutableSortedDictionary.Create<string, int>(
        StringComparer.Ordinal
    );

    // Indexes into _nodes, in probe order.
    private readonly List<int> _order = [];

    /// <summary>All nodes, including dead nodes that have not been removed yet.</summary>
    public ImmutableList<SwimNode> Nodes => _nodes;

    public int Count => _nodes.Count;

    public SwimNode? Find(string name) => _places.TryGetValue(name, out var place) ? _nodes[place] : null;

    /// <summary>Returns the node at this position of the probe order.</summary>
    public SwimNode InOrder(int place) => _nodes[_order[place]];

    public void Insert(SwimNode node)
    {
        _places = _places.Add(node.Name, _nodes.Count);
        _order.Add(_nodes.Count);
        _nodes = _nodes.Add(node);
        var at = random.Next(_order.Count);
        (_order[at], _order[^1]) = (_order[^1], _order[at]);
    }

    /// <summary>Replaces the record of a known node.</summary>
    public void Replace(SwimNode node) => _nodes = _nodes.SetItem(_places[node.Name], node);

    /// <summary>
    /// Removes nodes that have been dead for longer than a time, except this node, and shuffles the others.
    /// </summary>
    public void StartRound(TimeSpan now, TimeSpan goneFor)
    {
        for (var place = _nodes.Count - 1; place >= 0; place--)
        {
            var node = _nodes[place];
            if (node.IsGone && now - node.ChangedAt > goneFor && node.Name != self)
            {
                Forget(place, node.Name);
            }
        }

        Shuffle();
    }

    /// <summary>Replaces the nodes with those of another table, and shuffles the probe order.</summary>
    public void CopyFrom(MemberTable other)
    {
        (_nodes, _places) = (other._nodes, other._places);
        Shuffle();
    }

    /// <summary>Picks up to the given number of distinct random nodes that match the predicate.</summary>
    public List<SwimNode> Pick(int count, Func<SwimNode, bool> isWanted)
    {
        var picked = new List<SwimNode>(count);

        // Three tries for each node: if few nodes match, some may be missed, which does no harm. Usually almost all
        // nodes match, so each pick takes about one try.
        for (var tries = 0; tries < 3 * _nodes.Count && picked.Count < count; tries++)
        {
            var node = _nodes[random.Next(_nodes.Count)];
            if (isWanted(node) && !picked.Contains(node))
            {
                picked.Add(node);
            }
        }

        return picked;
    }

    /// <summary>Whether any other node is alive or suspect.</summary>
    public bool HasOthers() => _nodes.Exists(node => !node.IsGone && node.Name != self);

    private void Forget(int place, string name)
    {
        var last = _nodes[^1];
        if (last.Name != name)
        {
            _nodes = _nodes.SetItem(place, last);
            _places = _places.SetItem(last.Name, place);
        }

        _nodes = _nodes.RemoveAt(_nodes.Count - 1);
        _places = _places.Remove(name);
    }

    private void Shuffle()
    {
        _order.Clear();
        for (var place = 0; place < _nodes.Count; place++)
        {
            var at = random.Next(place + 1);
            _order.Add(place);
            (_order[at], _order[^1]) = (_order[^1], _order[at]);
        }
    }
}
