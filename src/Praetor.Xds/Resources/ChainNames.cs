using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Xds.Snapshots;

namespace Praetor.Xds.Resources;

/// <summary>Finds the steps of a chain, and the names that a proxy has for them.</summary>
internal static class ChainNames
{
    /// <exception cref="RenderException">A server has sent a chain without the node.</exception>
    public static ChainNode NodeOf(this DiscoveryChain chain, string key) =>
        chain.Nodes?.GetValueOrDefault(key) ?? throw new RenderException($"the chain has no node {GoQuote.Quote(key)}");

    /// <exception cref="RenderException">A server has sent a chain without the target.</exception>
    public static ChainTarget TargetOf(this DiscoveryChain chain, string id) =>
        chain.Targets?.GetValueOrDefault(id)
        ?? throw new RenderException($"the chain has no target {GoQuote.Quote(id)}");

    /// <summary>The cluster at which a node ends.</summary>
    /// <exception cref="RenderException">It is no resolver, or its target is at a peer.</exception>
    public static string ClusterOf(this DiscoveryChain chain, ChainNode resolver)
    {
        var target = chain.TargetOf(resolver.Resolver?.Target ?? "");
        return target.Peer.Length > 0 ? throw new RenderException(UpstreamTarget.NoPeering)
            : chain.CustomizationHash.Length > 0 ? $"{chain.CustomizationHash}~{target.Name}"
            : target.Name;
    }

    /// <summary>The name in statistics: <c>db.default.default.dc1</c>.</summary>
    public static string StatName(this DiscoveryChain chain) =>
        $"{chain.ServiceName}.{chain.Namespace}.{chain.Partition}.{chain.Datacenter}";
}
