using Envoy.Config.Route.V3;
using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>A service to which an ingress or api gateway sends traffic.</summary>
/// <param name="Chain">Its discovery chain.</param>
/// <param name="Clusters">Every cluster that the chain names.</param>
/// <param name="Routes">The chain's routes, which are shared and must not be changed.</param>
internal sealed record Backend(DiscoveryChain Chain, ResourceSet Clusters, IReadOnlyList<Route> Routes)
{
    /// <summary>The cluster for TCP connections.</summary>
    /// <exception cref="RenderException">The chain begins with a router or a splitter.</exception>
    public string Cluster => Chain.GetCluster(Chain.GetNode(Chain.StartNode));
}

/// <summary>
/// Renders the routes of a service together with its clusters. Services share a route configuration, and Envoy rejects
/// the whole configuration if one route lacks its cluster.
/// </summary>
internal sealed record DerivedBackend(UpstreamClusters Clusters) : Derived<Backend>
{
    public override string Subject => Clusters.Subject;

    /// <summary>
    /// Keeps the last value while an update is pending. Otherwise the gateway would remove the routes or the port of a
    /// service that it already serves.
    /// </summary>
    public override bool ServesWhileLate => true;

    /// <summary>Twice the usual limit, because the clusters have their own limit and also count here.</summary>
    public override long BytesMax => 2 * base.BytesMax;

    /// <summary>
    /// Adds the clusters of a service to a gateway's resources. Null if the gateway cannot reach the service.
    /// </summary>
    public Backend? AddTo(ResourceSet resources, RenderContext context)
    {
        var backend = context.Read(this);
        resources.Add(backend?.Clusters);
        return backend;
    }

    protected override Backend? Render(RenderContext context)
    {
        if (
            (ChainNames.Read(context, Clusters.Upstream, Clusters.IsExported), context.Read(Clusters))
            is not
            ({ } chain, { } clusters)
        )
        {
            return null;
        }

        var resolvers = (chain.Nodes?.Values ?? []).Where(static it => it.Resolver is not null);
        if (!resolvers.All(it => clusters[ResourceType.Cluster].ContainsKey(chain.GetCluster(it))))
        {
            // The clusters have kept their last value, so the routes must keep theirs.
            throw new TooLargeException("its clusters are too large");
        }

        // The gateway must know the size of the routes before it encodes them.
        var routes = ChainRoutes.Build(context, chain);
        foreach (var header in Clusters.IsExported ? ExportedHeaders.Protect(routes) : [])
        {
            context.Note($"{Subject}: a mesh gateway does not change the request header {GoQuote.Quote(header)}");
        }

        context.Budget.Charge(routes.Sum(static it => (long)it.CalculateSize()));
        return new Backend(chain, clusters, routes);
    }
}
