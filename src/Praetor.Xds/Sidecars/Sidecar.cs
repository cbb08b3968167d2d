using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Xds.Authorization;
using Praetor.Xds.Resources;
using Praetor.Xds.Snapshots;

namespace Praetor.Xds.Sidecars;

/// <summary>Puts together the resources of a sidecar proxy. Without its inbound side it gets nothing; an upstream that fails is left out.</summary>
internal static class Sidecar
{
    private const string Collector = "consul-telemetry-collector";

    /// <param name="snapshot">Provides the facts.</param>
    /// <param name="registration">The sidecar.</param>
    /// <param name="onlyUpstreams">If set, only the inbound resources and the explicit upstreams with these names are rendered.</param>
    public static ResourceSet Render(
        Snapshot snapshot,
        ProxyRegistration registration,
        IReadOnlySet<string>? onlyUpstreams = null
    )
    {
        var proxy = registration.Service.Proxy;
        var settings = new FreeSettings(proxy.Config, snapshot);
        var style = ListenerStyle.Of(proxy, settings);
        var resources = new ResourceSet(snapshot.Budget) { Traffic = Traffic.Outbound };
        resources.Add(snapshot.Require(new Inbound(registration, style)));
        resources.Add(snapshot.Read(new JwtProviders())?.Clusters);

        foreach (var upstream in (proxy.Upstreams ?? []).Where(static it => !it.CentrallyConfigured))
        {
            if (onlyUpstreams is null || onlyUpstreams.Contains(upstream.DestinationName))
            {
                Add(UpstreamListener.Of(snapshot, upstream, proxy.MeshGateway, style));
            }
        }

        if (onlyUpstreams is not null)
        {
            return resources;
        }

        if (TelemetrySocket.FolderOf(settings.Text) is { } folder && registration.Identity != Collector)
        {
            var target = new UpstreamTarget(Collector)
            {
                Chain = new ChainQuery(Collector),
                Protocol = "grpc",
                RenamedServices = snapshot.RenamedServices,
            };
            Add(
                new UpstreamListener(target, style)
                {
                    SocketPath = TelemetrySocket.PathOf(folder, registration.Service.ID),
                }
            );
        }

        if (proxy.Mode == CentralConfig.Transparent)
        {
            new OutboundListener(snapshot, registration, style, resources).Add();
        }

        return resources;

        void Add(UpstreamListener listener)
        {
            var clusters = snapshot.Read(
                new UpstreamClusters(listener.Upstream, registration.Identity, style.FetchTimeout)
                {
                    Place = registration.Place,
                }
            );
            var listening = snapshot.Read(listener);
            if (clusters is not null)
            {
                resources.Add(clusters);
                resources.Add(listening);
            }
        }
    }
}
