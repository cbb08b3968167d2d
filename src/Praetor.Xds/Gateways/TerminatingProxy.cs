using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.Authorization;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Renders the resources of a terminating gateway. Each bind address gets a listener with one filter chain for each
/// server name.
/// </summary>
internal static class TerminatingProxy
{
    public static ResourceSet Render(RenderContext context, ProxyRegistration proxy)
    {
        var gateway = Gateway.Create(context, proxy);
        var resources = new ResourceSet(context.Budget) { SentWhenEmpty = [ResourceType.Cluster] };
        resources.Add(context.Read(new JwtProviders())?.Clusters);
        var entrances = BuildEntrances(context, gateway);
        entrances.ForEach(it => resources.Add(it.Resources));
        foreach (var address in BindAddress.ReadAll(context, proxy.Service))
        {
            var listener = gateway.Style.NewListener(
                context,
                address.Name,
                Basics.CreateAddress(address.Host, address.Port),
                TrafficDirection.Inbound
            );

            // Envoy requires at least one filter chain. This default chain matches only plaintext. In Consul it also
            // matches TLS, which bypasses the intentions for every cluster without its own chain.
            var last = ServerNames.ToClusterOfName(context, gateway.Style, $"terminating_gateway.{address.Name}");
            last.FilterChainMatch = new FilterChainMatch { TransportProtocol = "raw_buffer" };
            listener.FilterChains.Add(entrances.Select(static it => it.Chain).Append(last));
            listener.ListenerFilters.Add(ListenerStyle.TlsInspector());
            resources.Add(listener, entrances.SelectMany(static it => it.Resources[ResourceType.Route].Keys));
        }

        return resources;
    }

    /// <summary>
    /// The subset <c>a</c> of the service <c>b</c> has the same SNI as the service <c>a.b</c>. In that case, <c>a.b</c>
    /// keeps the SNI for both its filter chain and its cluster.
    /// </summary>
    private static List<Entrance> BuildEntrances(RenderContext context, Gateway gateway)
    {
        var byName = new SortedDictionary<string, Entrance>(StringComparer.Ordinal);
        var links = context.Read(new GatewayLinksQuery(gateway.Name)) ?? [];
        var entrances =
            from link in links
            where link.GatewayKind == ServiceKinds.TerminatingGateway
            from entrance in context.Read(new LinkEntrances(gateway, link)) ?? []
            orderby link.Service.Name.Count(static it => it == '.') descending
            select (link.Service.Name, entrance);
        foreach (var (service, entrance) in entrances)
        {
            if (
                entrance.Name.Contains('*', StringComparison.Ordinal)
                || !byName.TryAdd(NameCase.Lower(entrance.Name), entrance)
            )
            {
                context.Note(ServerNames.TakenNote(service, entrance.Name));
            }
        }

        return [.. byName.Values];
    }
}
