namespace Praetor.Xds.Snapshots;

/// <summary>
/// Gives turns to the names of services when there may be no room for all. A token for a prefix can register any number of names, so turns go by
/// the tree of prefixes: wherever names branch, to the branch that has cost least so far (hierarchical fair queuing). Pure.
/// </summary>
/// <remarks>Without demands: while a name outside of a prefix waits, the prefix gets a turn only if its names have cost no more than all the others together.</remarks>
internal sealed class FairOrder
{
    // A leaf has a name, and every other node has branches. Of equal ones, the first in the alphabet is next.
    private readonly string _name = "";
    private readonly PriorityQueue<FairOrder, (double Cost, int Position)>? _branches;
    private readonly long _demand;
    private long _cost;

    // Recursive, like a turn: at most as deep as a name is long.
    private FairOrder(ReadOnlySpan<(string Name, long Cost)> sorted, Func<string, long>? demandOf)
    {
        if (sorted is [var only])
        {
            (_name, _cost) = only;
            _demand = demandOf?.Invoke(_name) ?? 0;
            return;
        }

        _branches = new();
        var common = sorted.IsEmpty ? 0 : sorted[0].Name.AsSpan().CommonPrefixLength(sorted[^1].Name);
        for (var (start, end) = (0, 1); end <= sorted.Length; end++)
        {
            var first = sorted[start].Name;
            if (end == sorted.Length || first.Length == common || first[common] != sorted[end].Name[common])
            {
                var branch = new FairOrder(sorted[start..end], demandOf);
                _branches.Enqueue(branch, (branch.WeightedCost, start));
                _cost += branch._cost;
                _demand += branch._demand;
                start = end;
            }
        }
    }

    private double WeightedCost => (double)_cost * Math.Max(_demand, 1);

    /// <param name="names">Distinct, each with what it has cost so far.</param>
    /// <param name="demandOf">What all turns of a name would cost, if that is known. A branch that wants ten times as much as another then gets a tenth as much.</param>
    public static FairOrder Of(IEnumerable<(string Name, long Cost)> names, Func<string, long>? demandOf = null) =>
        new([.. names.OrderBy(static it => it.Name, StringComparer.Ordinal)], demandOf);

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
                _branches.Enqueue(branch, (branch.WeightedCost, place.Position));
            }
        }

        _cost += cost ?? 0;
        return cost;
    }
}
