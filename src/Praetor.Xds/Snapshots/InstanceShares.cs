namespace Praetor.Xds.Snapshots;

/// <summary>
/// Bounds the instances that are kept of one service, of which each subset has a copy. The service's owner chooses their size, but they count for the
/// tokens of its callers, whose streams it could otherwise end. The lock of the <see cref="FactGraph"/> guards it.
/// </summary>
/// <remarks>Each scope and each spelling of the name has a share of its own, so that only the service's owner can use one up.</remarks>
internal sealed class InstanceShares
{
    // Every answer may have so much: some 40 usual instances, or one of the largest.
    private const long BytesMin = 8 * 1024;

    private readonly Dictionary<(Scope, InstancesQuery), long> _held = [];

    /// <summary>The answer with as many instances as fit. If it were refused, proxies would go on calling instances that are gone.</summary>
    public static FactState Cut(FactState answer, Fact query, long room)
    {
        if (answer.Value is not Instances found)
        {
            return answer;
        }

        var kept = found.Within(room);
        var note = $"{query.Subject}: some are left out, because the service has used its share of the agent's memory";
        return answer with { Value = kept, OwnBytes = kept.HeapBytes(), Notes = [FactState.Shorten(note)] };
    }

    /// <summary>How many bytes the next answer to a query may have, if its service has this share.</summary>
    public long RoomFor(FactNode node, long share) =>
        KeyOf(node) is { } key ? Math.Max(BytesMin, share - _held.GetValueOrDefault(key) + node.Bytes) : long.MaxValue;

    /// <summary>Counts a change of the node's memory.</summary>
    public void Add(FactNode node, long bytes)
    {
        if (KeyOf(node) is not { } key)
        {
            return;
        }

        _held.Remove(key, out var held);
        if (held + bytes > 0)
        {
            _held[key] = held + bytes;
        }
    }

    private static (Scope, InstancesQuery)? KeyOf(FactNode node) =>
        node.Fact is InstancesQuery query ? (node.Scope, query.Unfiltered()) : null;
}
