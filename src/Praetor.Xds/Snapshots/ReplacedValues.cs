namespace Praetor.Xds.Snapshots;

/// <summary>
/// Bounds the values that the graph has replaced or dropped, and so no longer counts, but that are still in memory: as pieces of a part that fails,
/// waits or is not read, or in a response that is not sent yet. The lock of the <see cref="FactGraph"/> guards it.
/// </summary>
/// <remarks>
/// They are found by a walk from the leases, each time that half of the bound was replaced. Counting references would cost every rendering, and
/// would not say which token holds a shared value. Charging each holder for all that it has read would count a shared value thousands of times.
/// </remarks>
/// <param name="bytesMax">Beyond it, the tokens that hold most lose their leases.</param>
internal sealed class ReplacedValues(long bytesMax)
{
    private long _bytesSinceWalk;
    private int _walk;

    /// <summary>May be read without the lock: a late reader leaves the walk to the next one.</summary>
    public bool IsWalkDue => _bytesSinceWalk > bytesMax / 2;

    public void Add(Footprint? value)
    {
        value?.IsReplaced = true;
        _bytesSinceWalk += value?.Bytes ?? 0;
    }

    /// <summary>The scopes that must end so that the others are within the bound.</summary>
    /// <param name="tops">The nodes of all leases.</param>
    public HashSet<Scope> FindExcess(IReadOnlyCollection<FactNode> tops)
    {
        _bytesSinceWalk = 0;
        var ending = new HashSet<Scope>();

        // A value counts for the first scope that reaches it. Another may hold it too, so the walk is repeated without the scopes that end.
        while (true)
        {
            _walk++;
            var held = tops.Where(top => top.Scope.IsLimited && !ending.Contains(top.Scope))
                .AggregateBy(static top => top.Scope, 0L, (bytes, top) => bytes + BytesBelow(top))
                .ToList();
            var excess = held.Sum(static it => it.Value) - bytesMax;
            if (excess <= 0)
            {
                return ending;
            }

            foreach (var (scope, bytes) in held.OrderByDescending(static it => it.Value).TakeWhile(_ => excess > 0))
            {
                ending.Add(scope);
                excess -= bytes;
            }
        }
    }

    private long BytesBelow(FactNode node)
    {
        if (node.Walk == _walk)
        {
            return 0;
        }

        node.Walk = _walk;
        var bytes = BytesOf(node.Held);
        foreach (var (input, _) in node.Inputs)
        {
            bytes += BytesBelow(input);
        }

        return bytes;
    }

    private long BytesOf(Footprint? value)
    {
        if (value is null || value.Walk == _walk)
        {
            return 0;
        }

        value.Walk = _walk;
        var bytes = value.IsReplaced ? value.Bytes : 0;
        foreach (var source in value.Sources)
        {
            bytes += BytesOf(source);
        }

        return bytes;
    }
}

/// <summary>The memory of one value of a part. It does not refer to the value.</summary>
/// <param name="bytes">Without the sources.</param>
/// <param name="sources">The values that it was made from, and may contain; null for the answer to a query.</param>
internal sealed class Footprint(long bytes, Footprint?[] sources)
{
    public long Bytes => bytes;

    public ReadOnlySpan<Footprint?> Sources => sources;

    /// <summary>Whether its part has another value now, or is dropped.</summary>
    public bool IsReplaced { get; set; }

    /// <summary>The last walk of <see cref="ReplacedValues"/> that has reached it.</summary>
    public int Walk { get; set; }
}
