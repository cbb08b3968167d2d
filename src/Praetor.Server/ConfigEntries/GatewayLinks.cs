using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.ConfigEntries;

/// <summary>Which gateway serves which service, by the entries of ingress and terminating gateways.</summary>
internal static class GatewayLinks
{
    private const string Wildcard = "*";

    public static Indexed<IReadOnlyList<GatewayService>> Read(StateView view, WatchSet? watch)
    {
        var ingress =
            from entry in view.ConfigEntries(watch, ConfigEntryKinds.IngressGateway).Value
            from listener in entry.Content.Records("Listeners"u8)
            from link in LinksOf(view, entry, listener)
            select link;
        var terminating = view.ConfigEntries(watch, ConfigEntryKinds.TerminatingGateway)
            .Value.SelectMany(entry => LinksOf(view, entry, entry.Content));
        return new(view.GatewayServicesIndex(watch), [.. ingress, .. terminating]);
    }

    /// <summary>The links of a listener or of a terminating gateway. A service that is named takes precedence over the wildcard.</summary>
    private static IEnumerable<GatewayService> LinksOf(StateView view, ConfigEntry gateway, EncodedRecord listener)
    {
        var links =
            from service in listener.Records("Services"u8)
            let isWildcard = service.Text("Name"u8) == Wildcard
            orderby isWildcard
            from name in isWildcard ? WildcardServices(view, gateway.Kind) : [service.Text("Name"u8)]
            select new GatewayService
            {
                Gateway = new ServiceName { Name = gateway.Name },
                Service = new ServiceName { Name = name },
                GatewayKind = gateway.Kind,
                Port = (int)listener.Number("Port"u8),
                Protocol = listener.Text("Protocol"u8),
                Hosts = service.Texts("Hosts"u8),
                CAFile = service.Text("CAFile"u8),
                CertFile = service.Text("CertFile"u8),
                KeyFile = service.Text("KeyFile"u8),
                Sni = service.Text("SNI"u8),
                FromWildcard = isWildcard,
                CreateIndex = gateway.Content.CreateIndex,
                ModifyIndex = gateway.Content.ModifyIndex,
            };
        return links.DistinctBy(static link => link.Service.Name);
    }

    /// <summary>All ordinary services; for an ingress gateway, only those that take traffic of the mesh.</summary>
    private static IEnumerable<string> WildcardServices(StateView view, string gatewayKind) =>
        view.Services(
                null,
                isWanted: static instance =>
                    instance is { ServiceKind: ServiceKinds.Typical, ServiceName: not "consul" }
            )
            .Value.Keys.Where(name =>
                gatewayKind != ConfigEntryKinds.IngressGateway
                || view.CheckConnectServiceNodes(null, name).Value.Count > 0
            );
}
