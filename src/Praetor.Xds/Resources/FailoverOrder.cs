using Praetor.Model.Chains;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Resources;

/// <summary>Orders the targets of a failover by its policy.</summary>
internal static class FailoverOrder
{
    // So that a failover with thousands of targets is too large before their instances are asked for.
    private const long BytesPerTarget = 4 * 1024;

    /// <summary>
    /// With <c>order-by-locality</c>: those in the caller's region, those in the policy's regions in that order, the
    /// others.
    /// </summary>
    public static IEnumerable<string> Of(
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

        return targets.OrderBy(id => ranks.GetValueOrDefault(RegionOf(context, chain.TargetOf(id)), ranks.Count));
    }

    private static string RegionOf(RenderContext context, ChainTarget target) =>
        (
            target.Peer.Length > 0
                ? target.Locality?.Region
                : context.Read(new MainRegion(UpstreamClusters.InstancesOf(target, context.AgentSettings)))
        ) ?? "";

    /// <summary>
    /// The region of most instances; empty if none has one. It stays when only health changes, so no cluster is
    /// rendered then.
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
