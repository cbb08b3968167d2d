using Envoy.Config.Listener.V3;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Names;
using Praetor.Model.Chains;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Resources;

/// <summary>A network filter, with the route configurations that it refers to.</summary>
/// <param name="Filter">The filter, which is shared and must not be changed.</param>
/// <param name="Routes">The route configurations. Empty if the filter refers to none.</param>
internal sealed record RoutedFilter(Filter Filter, ResourceSet Routes)
{
    public IEnumerable<string> RouteNames => Routes[ResourceType.Route].Keys;
}

/// <summary>The filter that sends an application's traffic to the clusters of an upstream.</summary>
internal sealed record UpstreamFilter(UpstreamTarget Upstream, ListenerStyle Style) : Derived<RoutedFilter>
{
    public override string Subject => Upstream.Subject;

    public override long TextLength => Upstream.TextLength + Style.TextLength;

    public override bool IsCommon => true;

    protected override RoutedFilter? Render(RenderContext context)
    {
        var routes = new ResourceSet(context.Budget) { TrafficKey = Upstream.TrafficKey };
        var filter = (Upstream.Chain, Upstream.Query) switch
        {
            (not null, _) when ChainNames.Read(context, Upstream) is { } chain => BuildForChain(context, chain, routes),
            (_, { } query) when context.Require(new RootsQuery()) is { } roots => ToCluster(
                context,
                ("upstream", Upstream.Name),
                Upstream.Protocol,
                MeshNaming.QuerySni(
                    query.Name,
                    query.Datacenter.Length > 0 ? query.Datacenter : context.AgentSettings.Datacenter,
                    roots.TrustDomain
                )
            ),
            _ when Upstream.Import is { } service && context.Read(new ImportedService(service)) is { } import =>
                ToCluster(
                    context,
                    ("upstream_peered", MeshNaming.ImportStatistics(service)),
                    Upstream.ProtocolOr(import.Terms.Protocol),
                    import.Cluster
                ),
            _ => null,
        };
        context.Budget.Charge(filter?.CalculateSize() ?? 0);
        return filter is null ? null : new RoutedFilter(filter, routes);
    }

    protected override bool IsSameValue(RoutedFilter before, RoutedFilter after) =>
        before.Filter.Equals(after.Filter) && before.Routes.IsSameAs(after.Routes);

    /// <summary>
    /// Routes from config entries are a separate RDS resource, so that changing them does not drain the listener.
    /// </summary>
    private Filter BuildForChain(RenderContext context, DiscoveryChain chain, ResourceSet routes)
    {
        var protocol = Upstream.ProtocolOr(chain.Protocol);
        if (chain.Default || !Protocols.IsHttp(protocol))
        {
            return ToCluster(
                context,
                ("upstream", chain.StatName()),
                protocol,
                chain.GetCluster(chain.GetNode(chain.StartNode))
            );
        }

        var configuration = ChainRoutes.ForAllHosts(Upstream.Name, Upstream.Name, ChainRoutes.Build(context, chain));
        configuration.ValidateClusters = ChainRoutes.ValidatesClusters(context);
        routes.Add(configuration);
        return Style.WithRoutesNamed(Style.Http(context, $"upstream.{chain.StatName()}", protocol, []), Upstream.Name);
    }

    private Filter ToCluster(RenderContext context, (string Kind, string Name) stat, string protocol, string cluster) =>
        Protocols.IsHttp(protocol)
            ? ListenerStyle.WithRoutes(
                Style.Http(context, $"{stat.Kind}.{stat.Name}", protocol, []),
                ChainRoutes.ForAllHosts(Upstream.Name, stat.Name, [ChainRoutes.ToCluster(cluster)])
            )
            : Style.Tcp(context, $"{stat.Kind}.{stat.Name}", cluster);
}
