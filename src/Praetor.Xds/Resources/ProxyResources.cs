using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.EnvoyExtensions;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Resources;

/// <summary>All that a proxy should have: the fact that its stream follows.</summary>
internal sealed record ProxyResources(ProxyRegistration Proxy) : Derived<ResourceSet>
{
    /// <summary>The version of Envoy that the proxy has named; null for another program.</summary>
    public Version? EnvoyVersion { get; init; }

    /// <summary>Whether it goes on without the upstreams and linked services that it would wait for.</summary>
    public bool IsOverdue { get; init; }

    public override string Subject => $"the configuration of {GoQuote.Quote(Proxy.Service.ID)}";

    /// <summary>
    /// The plan and each load assignment have a limit. A limit on their sum would let one large service stop the
    /// endpoints of all.
    /// </summary>
    public override long BytesMax => long.MaxValue;

    public override bool OmitsLateInputs => IsOverdue;

    protected override ResourceSet? Render(RenderContext context)
    {
        var resources = context.Require(new ProxyPlan(Proxy, EnvoyVersion, IsOverdue))?.WithAssignments(context);
        if (resources is not null && Proxy.Service.Kind == ServiceKinds.ConnectProxy)
        {
            resources.Leaf = context.Read(new ServiceLeafQuery(Proxy.Identity));
        }

        return resources;
    }
}

/// <summary>The clusters, listeners and routes of a proxy, by its kind, and which load assignments it needs.</summary>
internal sealed record ProxyPlan(ProxyRegistration Proxy, Version? EnvoyVersion, bool IsOverdue) : DerivedResources
{
    public override string Subject => $"the configuration of {GoQuote.Quote(Proxy.Service.ID)}";

    public override long BytesMax => SizeLimits.Proxies.ConfigurationBytes;

    public override bool OmitsLateInputs => IsOverdue;

    /// <summary>
    /// A proxy that is too large normally keeps its last configuration. Other services decide that size, and must not
    /// be able to keep old intentions in force. So the two kinds of proxies that enforce intentions handle the error
    /// themselves.
    /// </summary>
    protected override ResourceSet? Render(RenderContext context)
    {
        try
        {
            return RenderAll(context);
        }
        catch (TooLargeException fault) when (Proxy.Service.Kind == ServiceKinds.ConnectProxy)
        {
            context.Restart($"{Subject}: {fault.Message}. The proxy receives updates only for its inbound listener");
            var inbound = Sidecar.Render(context, Proxy, ExtensionPass.AuthorizationServices(context, Proxy));
            return ExtensionPass.Apply(context, Proxy, EnvoyVersion, inbound);
        }
        catch (TooLargeException fault) when (Proxy.Service.Kind == ServiceKinds.TerminatingGateway)
        {
            // One listener contains the intentions of all linked services.
            context.Restart($"{Subject}: {fault.Message}. Its listeners are closed");
            return new ResourceSet(context.Budget) { HasAllListeners = true };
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
            var kind => Refused(
                context,
                $"this version of Praetor does not configure proxies of the kind {GoQuote.Quote(kind)}"
            ),
        };

    private static ResourceSet Refused(RenderContext context, string cause) =>
        new(context.Budget) { Refusal = NodeState.Shorten(cause) };
}
