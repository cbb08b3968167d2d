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
/// Renders the resources of an API gateway from its config entry and the routes that the controller has bound to it.
/// Listeners on the same port have the same protocol and host name, and become one Envoy listener. A port without a
/// route is closed.
/// </summary>
internal sealed class ApiProxy(RenderContext context, Frontend frontend)
{
    private readonly ListenerStyle _style = frontend.Gateway.Style;

    public static ResourceSet Render(RenderContext context, ProxyRegistration proxy)
    {
        var ports = ApiPort.ReadAll(context, proxy.Identity);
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
            ? BuildPort(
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
        var configuration = new ApiRoutes(context, frontend, policies).Build(routes, listeners[0].Port);
        if (configuration.VirtualHosts.Count == 0 || MeshIdentity.FindMesh(context) is not { } mesh)
        {
            return null;
        }

        var filters = policies.Filters();
        var headersMax = listeners.Select(static it => it.MaxRequestHeadersKB).Where(static it => it > 0).Min();
        var protocol = listeners[0].Protocol;
        return BuildPort(protocol, listeners, $"ingress_upstream_{configuration.Name}", BuildFilter) with
        {
            Routes = [configuration],
        };

        Filter BuildFilter(string statPrefix)
        {
            var manager = _style.Http(context, statPrefix, protocol, filters);
            ListenerStyle.Normalize(manager, mesh);
            manager.MaxRequestHeadersKb = headersMax ?? _style.HeadersKiB;
            return _style.WithRoutesNamed(manager, configuration.Name);
        }
    }

    /// <param name="name">See <see cref="FrontPort"/>.</param>
    /// <param name="listeners">The listeners on the port.</param>
    /// <param name="plainPrefix">
    /// The statistics prefix without TLS. With TLS, the prefix contains the certificate's name.
    /// </param>
    /// <param name="filterOf">Creates a chain's filter for a statistics prefix.</param>
    private FrontPort BuildPort(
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
