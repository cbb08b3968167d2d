using Envoy.Config.Cluster.V3;
using Praetor.Mesh.Chains;
using Praetor.Model.Chains;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Resources;

/// <summary>
/// The last discovery chain of a sidecar's upstream from which valid routes and clusters can be rendered. Routes and
/// clusters are separate nodes. If only one of them kept its last value, the routes would lead to missing clusters.
/// </summary>
internal sealed record ValidChain(UpstreamTarget Upstream) : Derived<DiscoveryChain>
{
    public override string Subject => Upstream.Subject;

    public override long TextLength => Upstream.TextLength;

    public override bool IsCommon => true;

    /// <summary>Returns null if the upstream has no chain, or has never had a valid chain.</summary>
    public static DiscoveryChain? Read(RenderContext context, UpstreamTarget upstream) =>
        upstream.Chain is null ? null : context.Read(new ValidChain(upstream));

    protected override DiscoveryChain? Render(RenderContext context)
    {
        var chain = ChainNames.Read(context, Upstream);
        if (chain is null or { Default: true })
        {
            return chain;
        }

        foreach (var node in chain.Nodes?.Values ?? [])
        {
            EnvoyRules.Checked(new Cluster { Name = Upstream.Name }.Balanced(node.LoadBalancer));
        }

        if (Protocols.IsHttp(Upstream.ProtocolOr(chain.Protocol)))
        {
            // These routes are dropped again, so they do not count for the size of this node.
            var budget = new RenderBudget(BytesMax);
            var routes = ChainRoutes.ForAllHosts(Upstream.Name, Upstream.Name, ChainRoutes.Build(chain, budget));
            budget.Charge(routes.CalculateSize());
            EnvoyRules.Checked(routes);
        }

        return chain;
    }
}
