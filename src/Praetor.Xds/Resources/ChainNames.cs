using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Mesh.Names;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;

namespace Praetor.Xds.Resources;

/// <summary>Looks up the nodes of a discovery chain, and their Envoy names.</summary>
/// <remarks>
/// Consul's names are ambiguous. For example, the subset <c>api</c> of <c>shop</c> has the same cluster name as the
/// service <c>api.shop</c>. If a proxy needs both clusters, <c>api.shop</c> keeps the name, and the clusters of
/// <c>shop</c> get a suffix.
/// </remarks>
internal static class ChainNames
{
    /// <summary>Separates the names in <see cref="UpstreamTarget.RenamedServices"/>.</summary>
    public const char Separator = '\0';

    /// <summary>The prefix of the clusters through which a mesh gateway serves peers.</summary>
    public const string ExportedPrefix = "exported~";

    /// <summary>
    /// Reads a discovery chain and gives each target its cluster name. Servers leave a peer's targets unnamed, because
    /// those names end with the peer's trust domain.
    /// </summary>
    /// <param name="context">Provides the inputs.</param>
    /// <param name="upstream">The upstream whose chain is read. The result is null if it has no chain.</param>
    /// <param name="isExported">
    /// Whether a mesh gateway serves the chain to peers. Its other clusters have the plain names.
    /// </param>
    public static DiscoveryChain? Read(RenderContext context, UpstreamTarget upstream, bool isExported = false)
    {
        var chain = upstream.Chain is { } query ? context.Read(query) : null;
        var renamed = upstream.RenamedServices.Split(Separator, StringSplitOptions.RemoveEmptyEntries);
        return
            chain?.Targets is { } targets
            && (isExported || targets.Values.Any(it => it.Peer.Length > 0 || ChooseSuffix(it.Service).Length > 0))
            ? chain with
            {
                Targets = targets.ToDictionary(
                    static it => it.Key,
                    it => it.Value with { Name = FormatTargetName(it.Value) + ChooseSuffix(it.Value.Service) },
                    StringComparer.Ordinal
                ),
            }
            : chain;

        // The suffix makes the name unique. Names without a suffix end with a trust domain, and two services whose
        // cluster names collide have service names of different lengths.
        string ChooseSuffix(string service) =>
            renamed.Contains(service) || LooksGenerated(service)
                ? string.Create(CultureInfo.InvariantCulture, $"~{service.Length}")
                : "";

        string FormatTargetName(ChainTarget target)
        {
            if (isExported)
            {
                return ExportedPrefix + (target.Peer.Length > 0 ? target.ID : target.Name);
            }

            if (target.Peer.Length == 0)
            {
                return target.Name;
            }

            return MeshNaming.ImportCluster(
                new ServiceKey(target.Service, target.Peer),
                ImportedService.ReadBundle(context, target.Peer)?.TrustDomain ?? "unknown"
            );
        }
    }

    /// <summary>
    /// Whether a service's cluster could have the name of a cluster with a generated prefix, such as
    /// <c>passthrough~</c>.
    /// </summary>
    private static bool LooksGenerated(string service) =>
        service.Contains('~', StringComparison.Ordinal) || service.StartsWith("destination.", StringComparison.Ordinal);

    /// <exception cref="RenderException">A server has sent a chain without the node.</exception>
    public static ChainNode GetNode(this DiscoveryChain chain, string key) =>
        chain.Nodes?.GetValueOrDefault(key) ?? throw new RenderException($"the chain has no node {GoQuote.Quote(key)}");

    /// <exception cref="RenderException">A server has sent a chain without the target.</exception>
    public static ChainTarget GetTarget(this DiscoveryChain chain, string id) =>
        chain.Targets?.GetValueOrDefault(id)
        ?? throw new RenderException($"the chain has no target {GoQuote.Quote(id)}");

    /// <summary>Returns the cluster name of a resolver node. The chain must come from <see cref="Read"/>.</summary>
    /// <exception cref="RenderException">The node is not a resolver.</exception>
    public static string GetCluster(this DiscoveryChain chain, ChainNode resolver)
    {
        var target = chain.GetTarget(resolver.Resolver?.Target ?? "");
        return chain.CustomizationHash.Length > 0 ? $"{chain.CustomizationHash}~{target.Name}" : target.Name;
    }

    /// <summary>The name in statistics: <c>db.default.default.dc1</c>.</summary>
    public static string StatName(this DiscoveryChain chain) =>
        MeshNaming.ServiceStatistics(chain.ServiceName, chain.Datacenter, chain.Namespace, chain.Partition);
}
