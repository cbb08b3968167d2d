using Envoy.Config.Listener.V3;
using Praetor.Mesh.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Xds.Authorization;
using Praetor.Xds.Resources;
using Praetor.Xds.Snapshots;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Puts together the resources of an api gateway from its entry, and from the routes that the controller has bound to it. Listeners with one port
/// have the same protocol and host name, and become one listener of Envoy. A port without a route is closed.
/// </summary>
internal sealed class ApiProxy(Snapshot snapshot, Frontend frontend, BoundApiGateway bound)
{
    private readonly ListenerStyle _style = frontend.Gateway.Style;
    private readonly ILookup<string, BoundListener> _bound = (bound.Listeners ?? []).ToLookup(
        static it => it.Name,
        StringComparer.Ordinal
    );

    public static ResourceSet Render(Snapshot snapshot, ProxyRegistration proxy)
    {
        var frontend = new Frontend(snapshot, proxy);
        frontend.Resources.Add(snapshot.Read(new JwtProviders())?.Clusters);
        var entry = EntriesQuery.One<ApiGateway>(snapshot, ConfigEntryKinds.ApiGateway, proxy.Identity);
        var bound = EntriesQuery.One<BoundApiGateway>(snapshot, ConfigEntryKinds.BoundApiGateway, proxy.Identity);
        var api = new ApiProxy(snapshot, frontend, bound ?? BoundApiGateway.Empty);
        foreach (var port in (entry?.Listeners ?? []).GroupBy(static it => it.Port))
        {
            List<ApiGatewayListener> listeners = [.. port];
            frontend.Listen(
                port.Key,
                () => listeners[0].Protocol == Protocols.Tcp ? api.Tcp(listeners) : api.Http(listeners)
            );
        }

        return frontend.Resources;
    }

    private FrontPort? Tcp(List<ApiGatewayListener> listeners)
    {
        var names = RoutesOf(listeners, ConfigEntryKinds.TcpRoute).Select(static it => it.Key).ToList();
        if (names.Count > 1)
        {
            throw new RenderException("more than one tcp-route is bound to it");
        }

        return
            names is [var name]
            && EntriesQuery.One<TcpRoute>(snapshot, ConfigEntryKinds.TcpRoute, name)?.Services is [var service, ..]
            && frontend.Reach(service.Name) is { } backend
            ? PortOf(
                service.Name,
                listeners,
                $"upstream.{backend.Chain.StatName()}",
                statPrefix => _style.Tcp(snapshot, statPrefix, backend.Cluster)
            )
            : null;
    }

    private FrontPort? Http(List<ApiGatewayListener> listeners)
    {
        List<BoundRoute> routes =
        [
            .. from named in RoutesOf(listeners, ConfigEntryKinds.HttpRoute)
            let route = EntriesQuery.One<HttpRoute>(snapshot, ConfigEntryKinds.HttpRoute, named.Key)
            where route is not null
            select new BoundRoute(route, [.. named]),
        ];
        var policies = new JwtPolicies(snapshot, routes);
        var configuration = new ApiRoutes(snapshot, frontend, policies).Of(routes, listeners[0].Port);
        if (configuration.VirtualHosts.Count == 0 || MeshIdentity.MeshOf(snapshot) is not { } mesh)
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
            var manager = _style.Http(snapshot, statPrefix, protocol, filters);
            ListenerStyle.Normalize(manager, mesh);
            manager.MaxRequestHeadersKb = headersMax;
            return _style.WithRoutesNamed(manager, configuration.Name);
        }
    }

    /// <summary>The names of the bound routes, sorted, each with its listeners.</summary>
    private IEnumerable<IGrouping<string, ApiGatewayListener>> RoutesOf(
        List<ApiGatewayListener> listeners,
        string kind
    ) =>
        (
            from listener in listeners
            from route in _bound[listener.Name].SelectMany(static it => it.Routes ?? [])
            where route.Kind == kind
            group listener by route.Name
        ).OrderBy(static it => it.Key, StringComparer.Ordinal);

    /// <param name="name">See <see cref="FrontPort"/>.</param>
    /// <param name="listeners">Those of the port.</param>
    /// <param name="plainPrefix">Names the filter in statistics if there is no TLS; with TLS the certificate does.</param>
    /// <param name="filterOf">Makes the filter of a chain from that name.</param>
    private FrontPort PortOf(
        string name,
        List<ApiGatewayListener> listeners,
        string plainPrefix,
        Func<string, Filter> filterOf
    )
    {
        var secured = new ApiCertificates(snapshot, frontend, listeners).Chains();
        foreach (var (certificate, chain) in secured)
        {
            chain.Filters.Add(filterOf($"ingress_upstream_{certificate}"));
            snapshot.Budget.Charge(chain.CalculateSize());
        }

        return secured.Count > 0
            ? new FrontPort(name, secured.ConvertAll(static it => it.Chain), []) { InspectsTls = true }
            : new FrontPort(name, [new FilterChain { Filters = { filterOf(plainPrefix) } }], []);
    }
}
