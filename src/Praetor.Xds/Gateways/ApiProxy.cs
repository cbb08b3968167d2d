using Envoy.Config.Listener.V3;
using Praetor.Mesh.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Xds.Authorization;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Puts together the resources of an api gateway from its entry, and from the routes that the controller has bound to
/// it. Listeners with one port have the same protocol and host name, and become one listener of Envoy. A port without a
/// route is closed.
/// </summary>
internal sealed class ApiProxy(RenderContext context, Frontend frontend)
{
    private readonly ListenerStyle _style = frontend.Gateway.Style;

    public static ResourceSet Render(RenderContext context, ProxyRegistration proxy)
    {
        var ports = ApiPort.AllOf(context, proxy.Identity);
        var frontend = new Frontend(context, proxy);
        frontend.Resources.Add(context.Read(new JwtProviders())?.Clusters);
        var api = new ApiProxy(context, frontend);
        foreach (var (listeners, tcpRoutes, httpRoutes) in ports)
        {
            frontend.Listen(
                listeners[0].Port,
                () =>
                    listeners[0].Protocol == Protocols.Tcp
                        ? api.Tcp(listeners, tcpRoutes)
                        : api.Http(listeners, httpRoutes)
            );
        }

        return frontend.Resources;
    }

    private FrontPort? Tcp(List<ApiGatewayListener> listeners, List<string> names)
    {
        if (names.Count > 1)
        {
            throw new RenderException("more than one tcp-route is bound to it");
        }

        return
            names is [var name]
            && EntriesQuery.One<TcpRoute>(context, ConfigEntryKinds.TcpRoute, name)?.Services is [var service, ..]
            && frontend.Reach(service.Name) is { } backend
            ? PortOf(
                service.Name,
                listeners,
                $"upstream.{backend.Chain.StatName()}",
                statPrefix => _style.Tcp(context, statPrefix, backend.Cluster)
            )
            : null;
    }

    private FrontPort? Http(List<ApiGatewayListener> listeners, List<BoundRoute> routes)
    {
        var policies = new JwtPolicies(context, routes);
        var configuration = new ApiRoutes(context, frontend, policies).Of(routes, listeners[0].Port);
        if (configuration.VirtualHosts.Count == 0 || MeshIdentity.MeshOf(context) is not { } mesh)
        {
            return null;
        }

        var filters = policies.Filters();
        var headersMax = listeners.Min(static it => it.MaxRequestHeadersKB);
        var protocol = listeners[0].Protocol;
        return PortOf(protocol, listeners, $"ingress_upstream_{configuration.Name}", FilterOf) with
        {
            Routes = [configuration],
        };

        Filter FilterOf(string statPrefix)
        {
            var manager = _style.Http(context, statPrefix, protocol, filters);
            ListenerStyle.Normalize(manager, mesh);
            manager.MaxRequestHeadersKb = headersMax;
            return _style.WithRoutesNamed(manager, configuration.Name);
        }
    }

    /// <param name="name">See <see cref="FrontPort"/>.</param>
    /// <param name="listeners">Those of the port.</param>
    /// <param name="plainPrefix">
    /// Names the filter in statistics if there is no TLS; with TLS the certificate does.
    /// </param>
    /// <param name="filterOf">Makes the filter of a chain from that name.</param>
    private FrontPort PortOf(
        string name,
        List<ApiGatewayListener> listeners,
        string plainPrefix,
        Func<string, Filter> filterOf
    )
    {
        var secured = new ApiCertificates(context, frontend, listeners).Chains();
        foreach (var (certificate, chain) in secured)
        {
            chain.Filters.Add(filterOf($"ingress_upstream_{certificate}"));
            context.Budget.Charge(chain.CalculateSize());
        }

        return secured.Count > 0
            ? new FrontPort(name, secured.ConvertAll(static it => it.Chain), []) { InspectsTls = true }
            : new FrontPort(name, [new FilterChain { Filters = { filterOf(plainPrefix) } }], []);
    }
}
