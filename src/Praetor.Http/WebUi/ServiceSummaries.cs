using Praetor.Model.Catalog;

namespace Praetor.Http.WebUi;

/// <summary>
/// Groups the instances in a server's reply into one summary per service. The summaries are sorted by name and peer.
/// </summary>
internal static class ServiceSummaries
{
    /// <summary>The list of all services. A service of which only a proxy is registered is in it too.</summary>
    /// <param name="dump">It must not repeat an instance.</param>
    public static List<ServiceSummary> Build(ServiceDump dump)
    {
        var all = new Dictionary<(string, string), ServiceSummary>();
        foreach (var instance in (dump.Nodes ?? []).Concat(dump.ImportedNodes ?? []))
        {
            if (instance is not { Node: { } node, Service: { } service })
            {
                continue;
            }

            Ensure(all, (service.Service, service.PeerName)).AddInstance(node, service, instance.Checks);
            if (service.Kind == ServiceKinds.ConnectProxy)
            {
                Ensure(all, (service.Proxy.DestinationServiceName, service.PeerName))
                    .AddProxy(node, service, instance.Checks);
            }
        }

        foreach (var link in dump.Gateways ?? [])
        {
            if (all.TryGetValue((link.Gateway.Name, ""), out var gateway))
            {
                gateway.AssociatedServiceCount++;
                all.GetValueOrDefault((link.Service.Name, ""))?.HasGateway = true;
            }
        }

        return Sorted(all);
    }

    /// <summary>The services behind a gateway.</summary>
    /// <param name="dump">Their instances.</param>
    /// <param name="ingressZones">The DNS zones in which an ingress gateway has a name for each service.</param>
    public static List<ServiceSummary> Build(GatewayServiceDump dump, string[] ingressZones)
    {
        var all = new Dictionary<(string, string), ServiceSummary>();
        // The dump repeats an instance for each listener that offers its service.
        var added = new HashSet<(string Name, string Node, string Id)>();
        foreach (var instance in dump.Dump ?? [])
        {
            if (instance.GatewayService is not { } link)
            {
                continue;
            }

            var summary = Ensure(all, (link.Service.Name, ""));
            if (link.Port != 0)
            {
                var hosts = link.Hosts is [_, ..] ? link.Hosts : ingressZones.Select(zone => $"{summary.Name}.{zone}");
                summary.GatewayAddresses.UnionWith(hosts.Select(host => $"{host}:{link.Port}"));
            }

            if (
                instance is { Node: { } node, Service: { } service }
                && added.Add((summary.Name, node.Name, service.ID))
            )
            {
                summary.AddInstance(node, service, instance.Checks);
            }
        }

        return Sorted(all);
    }

    private static ServiceSummary Ensure(
        Dictionary<(string, string), ServiceSummary> all,
        (string Name, string Peer) key
    ) =>
        all.TryGetValue(key, out var summary)
            ? summary
            : all[key] = new ServiceSummary { Name = key.Name, Peer = key.Peer };

    private static List<ServiceSummary> Sorted(Dictionary<(string, string), ServiceSummary> all) =>
        [
            .. all
                .Values.OrderBy(static it => it.Name, StringComparer.Ordinal)
                .ThenBy(static it => it.Peer, StringComparer.Ordinal),
        ];
}
