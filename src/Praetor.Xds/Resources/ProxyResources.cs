using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.EnvoyExtensions;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Resources;

/// <summary>All resources that a proxy should have. The proxy's xDS stream follows this node.</summary>
internal sealed record ProxyResources(ProxyRegistration Proxy) : Derived<ResourceSet>
{
    /// <summary>The Envoy version that the proxy has reported. Null if the proxy is not Envoy.</summary>
    public Version? EnvoyVersion { get; init; }

    /// <summary>Whether to continue without the upstreams and linked services that are still waiting.</summary>
    public bool IsOverdue { get; init; }

    public override string Subject => $"the configuration of {GoQuote.Quote(Proxy.Service.ID)}";

    /// <summary>
    /// The plan and each load assignment have their own limits. With a limit on their sum, one large service could
    /// block the endpoint updates of all services.
    /// </summary>
    public override long BytesMax => long.MaxValue;

    public override bool OmitsLateInputs => IsOverdue;

    protected override ResourceSet? Render(RenderContext context)
    {
        var resources = context
            .Require(new PlanWithSecrets(new(Proxy, EnvoyVersion, IsOverdue)))
            ?.WithAssignments(context);
        if (resources is not null && Proxy.Service.Kind == ServiceKinds.ConnectProxy)
        {
            resources.Leaf = context.Read(new ServiceLeafQuery(Proxy.Identity));
        }

        return resources;
    }
}

/// <summary>Adds the secrets to a plan. This is a separate node, so that a change of endpoints reads no secret.</summary>
internal sealed record PlanWithSecrets(ProxyPlan Plan) : Derived<ResourceSet>
{
    public override string Subject => Plan.Subject;

    /// <summary>The plan and each secret have their own limits.</summary>
    public override long BytesMax => long.MaxValue;

    public override bool OmitsLateInputs => Plan.IsOverdue;

    protected override ResourceSet? Render(RenderContext context) => context.Require(Plan)?.WithSecrets(context);
}

/// <summary>
/// Renders the clusters, listeners and routes for the proxy's kind, and lists the load assignments and secrets that they need.
/// </summary>
internal sealed record ProxyPlan(ProxyRegistration Proxy, Version? EnvoyVersion, bool IsOverdue) : DerivedResources
{
    public override string Subject => $"the configuration of {GoQuote.Quote(Proxy.Service.ID)}";

    public override long BytesMax => SizeLimits.Proxies.ConfigurationBytes;

    public override bool OmitsLateInputs => IsOverdue;

    /// <summary>
    /// A proxy that is too large or invalid normally keeps its last configuration. However, the owners of other
    /// services influence that configuration, and they must not be able to keep old intentions in force. The two kinds
    /// of proxy that enforce intentions therefore handle the error here.
    /// </summary>
    protected override ResourceSet? Render(RenderContext context)
    {
        try
        {
            return RenderAll(context);
        }
        catch (RenderException fault) when (Proxy.Service.Kind == ServiceKinds.ConnectProxy)
        {
            context.Restart($"{Subject}: {fault.Message}. The proxy receives updates only for its inbound listener");
            var inbound = Sidecar.Render(context, Proxy, ExtensionPass.AuthorizationServices(context, Proxy));
            return ExtensionPass.Apply(context, Proxy, EnvoyVersion, inbound);
        }
        catch (TooLargeException fault) when (Proxy.Service.Kind == ServiceKinds.TerminatingGateway)
        {
            // Close the listeners, because each listener contains the intentions of all linked services.
            context.Restart($"{Subject}: {fault.Message}. Its listeners are closed");
            return new ResourceSet(context.Budget);
        }
    }

    private ResourceSet RenderAll(RenderContext context)
    {
        var resources = RenderKind(context);
        if (resources.Displaced is { } displaced)
        {
            foreach (var service in displaced)
            {
                context.Note(
                    $"the clusters of {GoQuote.Quote(service)} were renamed, because one of them has the name of another service's cluster"
                );
            }

            context.RenamedServices = string.Join(ChainNames.Separator, displaced);
            resources = RenderKind(context);
        }

        return ExtensionPass.Apply(context, Proxy, EnvoyVersion, resources);
    }

    private ResourceSet RenderKind(RenderContext context) =>
        Proxy.Service.Kind switch
        {
            ServiceKinds.ConnectProxy => Sidecar.Render(context, Proxy),
            ServiceKinds.TerminatingGateway => TerminatingProxy.Render(context, Proxy),
            ServiceKinds.IngressGateway => IngressProxy.Render(context, Proxy),
            ServiceKinds.MeshGateway => MeshGatewayProxy.Render(context, Proxy),
            ServiceKinds.ApiGateway => ApiProxy.Render(context, Proxy),
            var kind => Rejected(
                context,
                $"this version of Praetor does not configure proxies of the kind {GoQuote.Quote(kind)}"
            ),
        };

    private static ResourceSet Rejected(RenderContext context, string cause) =>
        new(context.Budget) { Rejection = NodeState.Shorten(cause) };
}
