using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.Gateways;
using Praetor.Xds.Sidecars;
using Praetor.Xds.Snapshots;

namespace Praetor.Xds.Resources;

/// <summary>All that a proxy should have: the fact that its stream follows.</summary>
internal sealed record ProxyResources(ProxyRegistration Proxy) : Part<ResourceSet>
{
    public override string Subject => $"the configuration of {GoQuote.Quote(Proxy.Service.ID)}";

    public override long BytesMax => 2 * ProxyBytesMax;

    protected override ResourceSet? Render(Snapshot snapshot) =>
        snapshot.Require(new ProxyPlan(Proxy))?.WithAssignments(snapshot);
}

/// <summary>The clusters, listeners and routes of a proxy, by its kind, and which load assignments it needs.</summary>
internal sealed record ProxyPlan(ProxyRegistration Proxy) : ResourcePart
{
    public override string Subject => $"the configuration of {GoQuote.Quote(Proxy.Service.ID)}";

    public override long BytesMax => ProxyBytesMax;

    protected override ResourceSet? Render(Snapshot snapshot)
    {
        var resources = Proxy.Service.Kind switch
        {
            ServiceKinds.ConnectProxy => Sidecar.Render(snapshot, Proxy),
            ServiceKinds.TerminatingGateway => TerminatingProxy.Render(snapshot, Proxy),
            ServiceKinds.IngressGateway => IngressProxy.Render(snapshot, Proxy),
            ServiceKinds.MeshGateway => MeshProxy.Render(snapshot, Proxy),
            ServiceKinds.ApiGateway => ApiProxy.Render(snapshot, Proxy),
            var kind => Refused(
                snapshot,
                $"this version of Praetor does not configure proxies of the kind {GoQuote.Quote(kind)}"
            ),
        };
        return Extended(snapshot, resources);
    }

    /// <summary>A required extension may be what authorizes requests, so a proxy is not served without it.</summary>
    private ResourceSet Extended(Snapshot snapshot, ResourceSet resources)
    {
        foreach (var extension in Proxy.Service.Proxy.EnvoyExtensions ?? [])
        {
            var cause = $"this version of Praetor does not apply the extension {GoQuote.Quote(extension.Name)}";
            if (extension.Required)
            {
                return Refused(snapshot, cause);
            }

            snapshot.Note(cause);
        }

        return resources;
    }

    private static ResourceSet Refused(Snapshot snapshot, string cause) =>
        new(snapshot.Budget) { Refusal = FactState.Shorten(cause) };
}
