using Praetor.Model.Chains;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Resources;

/// <summary>Orders the targets of a failover by its policy.</summary>
internal static class FailoverOrder
{
    // This charge makes a failover with thousands of targets fail before their instances are queried.
    private const long BytesPerTarget = 4 * 1024;

    /// <summary>
    /// With <c>order-by-locality</c>, targets in the proxy's region come first, then targets in the policy's regions in
    /// their listed order, and then the rest.
    /// </summary>
    public static IEnumerable<string> Sort(
        RenderContext context,
        DiscoveryChain chain,
        ChainFailover? failover,
        Place caller
    )
    {
        if (failover is not { Policy.Mode: "order-by-locality", Targets: { } targets })
        {
            return failover?.Targets ?? [];
        }

        context.Budget.Charge(targets.Count * BytesPerTarget);
        var ranks = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var region in (failover.Policy.Regions ?? []).Prepend(caller.Region).Where(static it => it.Length > 0))
        {
            context.Budget.Charge(region.Length);
            ranks.TryAdd(region, ranks.Count);
        }

        return targets.OrderBy(id => ranks.GetValueOrDefault(FindRegion(context, chain.GetTarget(id)), ranks.Count));
    }

    private static string FindRegion(RenderContext context, ChainTarget target) =>
        (
            target.Peer.Length > 0
                ? target.Locality?.Region
                : context.Read(new MainRegion(UpstreamClusters.BuildInstancesQuery(target, context.AgentSettings)))
        ) ?? "";

    /// <summary>
    /// The region with the most instances, or empty. Health changes leave it equal, so no cluster is rendered again.
    /// </summary>
    private sealed record MainRegion(InstancesQuery Query) : Derived<string>
    {
        public override string Subject => Query.Subject;

        public override long TextLength => Query.TextLength;

        public override bool IsCommon => Query.IsCommon;

        protected override string? Render(RenderContext context) =>
            (context.Read(Query)?.All ?? [])
                .Select(static it => it.Place.Region)
                .Where(static it => it.Length > 0)
                .CountBy(static it => it, StringComparer.Ordinal)
                .OrderByDescending(static it => it.Value)
                .ThenBy(static it => it.Key, StringComparer.Ordinal)
                .Select(static it => it.Key)
                .FirstOrDefault("");
    }
}
