using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>The parts and answers that the proxies of one token need for another service, and share with no other token.</summary>
/// <param name="Scope">The token's.</param>
/// <param name="Service">See <see cref="Fact.Owner"/>. It includes the services that its chain leads to.</param>
/// <param name="BytesHeld">The memory that it takes now; 0 once its suspension has taken effect.</param>
internal sealed record UpstreamCopy(Scope Scope, string Service, long BytesHeld)
{
    // Some ten usual upstreams. Suspending those would free little, and an agent with too many usual proxies should refuse some instead.
    private const long GuaranteedBytesPerToken = 256 * 1024;

    /// <summary>What it takes; if it is left out, what it took last or is likely to take.</summary>
    public long Bytes { get; private init; }

    /// <summary>Whether the token's proxies leave it out, or are about to.</summary>
    public bool IsLeftOut { get; private init; }

    /// <summary>Measures the copies of a token, under the lock of the graph. A fact that several need counts for each in equal shares.</summary>
    public static List<UpstreamCopy> AllOf(Scope scope, ContendedServices contended)
    {
        var needs = scope
            .Nodes.Values.SelectMany(static it => it.OwnedInputs)
            .GroupBy(static it => it.Owner, static it => it.Part, NameCase.Comparer)
            .Select(static parts =>
                (Service: parts.Key, IsMissing: parts.Contains(null), Nodes: UnsharedBelow(parts.OfType<FactNode>()))
            )
            .ToList();
        var users = needs.SelectMany(static it => it.Nodes).CountBy(static it => it).ToDictionary();
        return needs.ConvertAll(it =>
        {
            var held = it.Nodes.Sum(node => node.Bytes / users[node]);
            long? expected =
                scope.Suspended.TryGetValue(it.Service, out var last) ? last
                : it.IsMissing ? contended.BytesOf(scope, it.Service) ?? 0
                : null;
            return new UpstreamCopy(scope, it.Service, held)
            {
                Bytes = Math.Max(held, expected ?? 0),
                IsLeftOut = expected is not null,
            };
        });
    }

    /// <summary>The copies of one token that may be suspended: if they exceed the guarantee in sum, those above an equal share of it.</summary>
    public static List<UpstreamCopy> BeyondGuarantee(List<UpstreamCopy> ofToken) =>
        ofToken.Sum(static it => it.Bytes) > GuaranteedBytesPerToken
            ? ofToken.FindAll(it => it.Bytes > GuaranteedBytesPerToken / ofToken.Count)
            : [];

    /// <summary>
    /// The copies that are left when services have taken so many bytes in <see cref="FairOrder"/>. Of one service, those come first that are
    /// served now, so that few proxies change; then the smaller ones, and then those of the older tokens.
    /// </summary>
    public static List<UpstreamCopy> Excess(List<UpstreamCopy> copies, long bytes)
    {
        var waiting = copies
            .OrderBy(static it => (it.IsLeftOut, long.Log2(it.Bytes), it.Scope.Sequence))
            .GroupBy(static it => it.Service, NameCase.Comparer)
            .ToDictionary(static it => it.Key, static it => new Queue<UpstreamCopy>(it), NameCase.Comparer);
        var order = FairOrder.Of(
            waiting.Keys.Select(static it => (it, 0L)),
            name => waiting[name].Sum(static it => it.Bytes)
        );
        while (bytes > 0 && order.Turn(name => waiting[name].TryDequeue(out var it) ? it.Bytes : null) is { } taken)
        {
            bytes -= taken;
        }

        return [.. waiting.Values.SelectMany(static it => it)];
    }

    private static HashSet<FactNode> UnsharedBelow(IEnumerable<FactNode> parts)
    {
        var (found, open) = (new HashSet<FactNode>(), new Stack<FactNode>(parts));
        while (open.TryPop(out var node))
        {
            if (!node.IsShared && found.Add(node))
            {
                Array.ForEach(node.Inputs, input => open.Push(input.Key));
            }
        }

        return found;
    }
}
