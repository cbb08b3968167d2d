using Praetor.Mesh.Entries;
using Praetor.Model.Proxies;
using Praetor.Xds.Authorization;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// Renders the resources of a sidecar proxy. The inbound resources are mandatory, but an upstream whose query
/// fails is omitted. The proxy then keeps the listener that it has for that upstream.
/// </summary>
internal static class Sidecar
{
    private const string Collector = "consul-telemetry-collector";

    /// <param name="context">Provides the inputs.</param>
    /// <param name="registration">The sidecar.</param>
    /// <param name="onlyUpstreams">
    /// If set, only the inbound resources and the explicit upstreams with these names are rendered.
    /// </param>
    public static ResourceSet Render(
        RenderContext context,
        ProxyRegistration registration,
        IReadOnlySet<string>? onlyUpstreams = null
    )
    {
        var proxy = registration.Service.Proxy;
        var settings = new FreeSettings(proxy.Config, context);
        var style = ListenerStyle.FromProxy(registration, settings);
        var resources = new ResourceSet(context.Budget) { TrafficKey = TrafficKey.Outbound };
        resources.Add(context.Require(new Inbound(registration, style)));
        resources.Add(context.Read(new JwtProviders())?.Clusters);

        foreach (var upstream in (proxy.Upstreams ?? []).Where(static it => !it.CentrallyConfigured))
        {
            var listener = UpstreamListener.Create(context, upstream, proxy.MeshGateway, style);
            Add(listener);
            if (context.AgentSettings.IsIPv6Node && listener.CopyToIPv6(proxy) is { } copy)
            {
                Add(copy);
            }
        }

        if (TelemetrySocket.GetDirectory(settings.Text) is { } directory && registration.Identity != Collector)
        {
            var target = new UpstreamTarget(Collector)
            {
                Chain = new ChainQuery(Collector),
                Protocol = "grpc",
                RenamedServices = context.RenamedServices,
            };
            Add(
                new UpstreamListener(target, style)
                {
                    SocketPath = TelemetrySocket.BuildPath(directory, registration.Service.ID),
                }
            );
        }

        if (proxy.Mode == CentralConfig.Transparent)
        {
            resources.KeptListeners.AddRange(OutboundListener.ListNames(proxy, context.AgentSettings));
            if (onlyUpstreams is null)
            {
                new OutboundListener(context, registration, style, resources).Add();
            }
        }

        return resources;

        void Add(UpstreamListener listener)
        {
            if (onlyUpstreams?.Contains(listener.Upstream.Service) == false || !TryAdd(listener))
            {
                listener.AddNamesTo(resources.KeptListeners);
            }
        }

        bool TryAdd(UpstreamListener listener)
        {
            var clusters = context.Read(
                new UpstreamClusters(listener.Upstream, registration.Identity, style.FetchTimeout)
                {
                    CertificateForm = style.CertificateForm,
                    Place = registration.Place,
                }
            );
            var listening = context.Read(listener);
            if (clusters is not null)
            {
                resources.Add(clusters);
                resources.Add(listening);
            }

            return clusters is not null && listening is not null;
        }
    }
}
