using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>The memory that one caller needs for another service: its share of the parts and answers, and what its proxies make of them.</summary>
/// <param name="Caller">Whose proxies read them.</param>
/// <param name="Service">See <see cref="Fact.Owner"/>. It includes the services that its chain leads to.</param>
/// <param name="Nodes">The parts and answers.</param>
internal sealed record UpstreamCopy(Caller Caller, string Service, FactNode[] Nodes)
{
    /// <summary>The memory that it takes now; 0 once its suspension has taken effect.</summary>
    public long BytesHeld { get; private init; }

    /// <summary>What it takes; if it is left out, what it took last or is likely to take.</summary>
    public long Bytes => Math.Max(BytesHeld, BytesExpected ?? 0);

    /// <summary>Whether the caller's proxies leave it out, or are about to.</summary>
    public bool IsLeftOut => BytesExpected is not null;

    /// <summary>Whether other callers read most of it, so that suspending it alone would free little.</summary>
    public bool IsJoint { get; private init; }

    /// <summary>What it would take without other callers.</summary>
    public long BytesAlone { get; private init; }

    private long BytesRepeated { get; init; }

    private long? BytesExpected { get; init; }

    /// <summary>Measures the copies of all callers, under the lock of the graph. A fact that several need counts for each in equal shares.</summary>
    public static List<UpstreamCopy> AllOf(List<Scope> scopes, ContendedServices contended)
    {
        var byCaller = scopes
            .SelectMany(static it => it.Nodes.Values)
            .Where(static it => it.IsProxy)
            .GroupBy(static it => it.Caller, (caller, proxies) => OfCaller(caller, proxies, contended).ToList())
            .ToList();
        var copyCounts = byCaller.SelectMany(NodesOf).CountBy(static it => it).ToDictionary();
        var callerCounts = byCaller
            .SelectMany(static it => NodesOf(it).Distinct())
            .CountBy(static it => it)
            .ToDictionary();
        return
        [
            .. from copy in byCaller.SelectMany(static it => it)
            let held = copy.BytesRepeated + copy.Nodes.Sum(it => it.Bytes / copyCounts[it])
            select copy with
            {
                BytesHeld = held,
                IsJoint = copy.Nodes.Sum(it => callerCounts[it] > 1 ? it.Bytes / copyCounts[it] : 0) > held / 2,
                BytesAlone = copy.BytesRepeated + copy.Nodes.Sum(it => it.Bytes * callerCounts[it] / copyCounts[it]),
            },
        ];

        static IEnumerable<FactNode> NodesOf(List<UpstreamCopy> ofCaller) => ofCaller.SelectMany(static it => it.Nodes);
    }

    /// <summary>
    /// The copies of a caller, without the bytes of their nodes. A proxy repeats some of its parts, such as addresses in its listener, so its own
    /// bytes count for the parts in proportion to their sizes.
    /// </summary>
    private static IEnumerable<UpstreamCopy> OfCaller(
        Caller caller,
        IEnumerable<FactNode> proxies,
        ContendedServices contended
    )
    {
        var reads =
            from proxy in proxies
            let bytesRead = 1 + proxy.Inputs.Sum(static it => it.Key.State?.Bytes ?? 0)
            from input in proxy.OwnedInputs
            let bytes = Math.Min(input.Part?.State?.Bytes ?? 0, bytesRead)
            select (input.Owner, input.Part, BytesRepeated: proxy.Bytes * bytes / bytesRead);
        return from ofService in reads.GroupBy(static it => it.Owner, NameCase.Comparer)
            let parts = ofService.Select(static it => it.Part)
            select new UpstreamCopy(caller, ofService.Key, WithInputs(parts.OfType<FactNode>()))
            {
                BytesRepeated = ofService.Sum(static it => it.BytesRepeated),
                BytesExpected =
                    caller.Allowance.Suspended.TryGetValue(ofService.Key, out var last) ? last
                    : parts.Contains(null) ? contended.BytesOf(caller.Scope, ofService.Key) ?? 0
                    : null,
            };
    }

    private static FactNode[] WithInputs(IEnumerable<FactNode> parts)
    {
        var (found, open) = (new HashSet<FactNode>(), new Stack<FactNode>(parts));
        while (open.TryPop(out var node))
        {
            if (found.Add(node))
            {
                Array.ForEach(node.Inputs, input => open.Push(input.Key));
            }
        }

        return [.. found];
    }
}
