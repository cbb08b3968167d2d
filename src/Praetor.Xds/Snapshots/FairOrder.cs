namespace Praetor.Xds.Snapshots;

/// <summary>
/// Gives turns to the names of services when there may be no room for all. A token for a prefix can register any number of names, so turns go by
/// the tree of prefixes: wherever names branch, to the branch that has cost least so far (hierarchical fair queuing). Pure.
/// </summary>
/// <remarks>While a name outside of a prefix waits, the prefix gets a turn only if its names have cost no more than all the others together.</remarks>
internal sealed class FairOrder
{
    // A leaf has a name, and every other node has branches. Of equal ones, the first in the alphabet is next.
    private readonly string _name = "";
    private readonly PriorityQueue<FairOrder, (long Cost, int Position)>? _branches;
    private long _cost;

    // Recursive, like a turn: at most as deep as a name is long.
    private FairOrder(ReadOnlySpan<(string Name, long Cost)> sorted)
    {
        if (sorted is [var only])
        {
            (_name, _cost) = only;
            return;
        }

        _branches = new();
        var common = sorted.IsEmpty ? 0 : sorted[0].Name.AsSpan().CommonPrefixLength(sorted[^1].Name);
        for (var (start, end) = (0, 1); end <= sorted.Length; end++)
        {
            var first = sorted[start].Name;
            if (end == sorted.Length || first.Length == common || first[common] != sorted[end].Name[common])
            {
                var branch = new FairOrder(sorted[start..end]);
                _branches.Enqueue(branch, (branch._cost, start));
                _cost += branch._cost;
                start = end;
            }
        }
    }

    /// <param name="names">Distinct, each with what it has cost so far.</param>
    public static FairOrder Of(IEnumerable<(string Name, long Cost)> names) =>
        new([.. names.OrderBy(static it => it.Name, StringComparer.Ordinal)]);

    /// <summary>Gives one turn, and returns its cost; null if no name wants one.</summary>
    /// <param name="serve">Returns what the turn of a name has cost; null if the name wants no more turns.</param>
    public long? Turn(Func<string, long?> serve)
    {
        var cost = _branches is null ? serve(_name) : null;
        while (cost is null && _branches?.TryDequeue(out var branch, out var place) == true)
        {
            cost = branch.Turn(serve);
            if (cost is not null)
            {
                _branches.Enqueue(branch, (branch._cost, place.Position));
            }
        }

        _cost += cost ?? 0;
        return cost;
    }
}
