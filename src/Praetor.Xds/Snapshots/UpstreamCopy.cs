using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>The parts and answers that one caller needs for another service, and shares with no other token.</summary>
/// <param name="Caller">Whose proxies read them.</param>
/// <param name="Service">See <see cref="Fact.Owner"/>. It includes the services that its chain leads to.</param>
/// <param name="BytesHeld">The memory that it takes now; 0 once its suspension has taken effect.</param>
internal sealed record UpstreamCopy(Caller Caller, string Service, long BytesHeld)
{
    /// <summary>What it takes; if it is left out, what it took last or is likely to take.</summary>
    public long Bytes { get; private init; }

    /// <summary>Whether the caller's proxies leave it out, or are about to.</summary>
    public bool IsLeftOut { get; private init; }

    /// <summary>Measures the copies of a token, under the lock of the graph. A fact that several need counts for each in equal shares.</summary>
    public static List<UpstreamCopy> AllOf(Scope scope, ContendedServices contended)
    {
        var needs = (
            from proxy in scope.Nodes.Values
            where proxy.IsProxy
            group proxy by proxy.Caller into proxies
            from parts in proxies
                .SelectMany(static it => it.OwnedInputs)
                .GroupBy(static it => it.Owner, static it => it.Part, NameCase.Comparer)
            select (
                Caller: proxies.Key,
                Service: parts.Key,
                IsMissing: parts.Contains(null),
                Nodes: UnsharedBelow(parts.OfType<FactNode>())
            )
        ).ToList();
        var users = needs.SelectMany(static it => it.Nodes).CountBy(static it => it).ToDictionary();
        return needs.ConvertAll(it =>
        {
            var held = it.Nodes.Sum(node => node.Bytes / users[node]);
            long? expected =
                it.Caller.Allowance.Suspended.TryGetValue(it.Service, out var last) ? last
                : it.IsMissing ? contended.BytesOf(scope, it.Service) ?? 0
                : null;
            return new UpstreamCopy(it.Caller, it.Service, held)
            {
                Bytes = Math.Max(held, expected ?? 0),
                IsLeftOut = expected is not null,
            };
        });
    }

    private static FactNode[] UnsharedBelow(IEnumerable<FactNode> parts)
    {
        var (found, open) = (new HashSet<FactNode>(), new Stack<FactNode>(parts));
        while (open.TryPop(out var node))
        {
            if (!node.IsShared && found.Add(node))
            {
                Array.ForEach(node.Inputs, input => open.Push(input.Key));
            }
        }

        return [.. found];
    }
}
