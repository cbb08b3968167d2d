using System.Globalization;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Renders the resources of an ingress gateway from its config entry. Unreachable services are omitted.
/// </summary>
internal sealed class IngressProxy(
    RenderContext context,
    Frontend frontend,
    IngressGateway entry,
    ILookup<string, IngressService> listings
)
{
    private const string Wildcard = "*";

    private readonly ListenerStyle _style = frontend.Gateway.Style;
    private readonly IngressCertificates _certificates = new(context, frontend, entry);

    public static ResourceSet Render(RenderContext context, ProxyRegistration proxy)
    {
        var entry = EntriesQuery.One<IngressGateway>(context, ConfigEntryKinds.IngressGateway, proxy.Identity);
        var listed = (entry?.Listeners ?? [])
            .SelectMany(static it => it.Services ?? [])
            .ToLookup(static it => it.Name, StringComparer.Ordinal);
        var frontend = new Frontend(context, proxy);
        if (entry is not null)
        {
            var ingress = new IngressProxy(context, frontend, entry, listed);
            foreach (var listener in entry.Listeners ?? [])
            {
                frontend.Listen(
                    listener.Port,
                    () => Protocols.IsHttp(listener.Protocol) ? ingress.Http(listener) : ingress.Tcp(listener)
                );
            }
        }

        return frontend.Resources;
    }

    private FrontPort? Tcp(IngressListener listener)
    {
        if (listener.Services is not [var service] || Reach(service) is not { } backend)
        {
            return null;
        }

        var chain = new FilterChain
        {
            Filters = { _style.Tcp(context, $"upstream.{backend.Chain.StatName()}", backend.Cluster) },
            TransportSocket = _certificates.Build(listener),
        };
        return new FrontPort(service.Name, [chain], []);
    }

    /// <summary>
    /// Renders an HTTP listener. Each service with its own certificate gets a separate filter chain and route
    /// configuration. All other services share the last filter chain.
    /// </summary>
    private FrontPort Http(IngressListener listener)
    {
        var port = listener.Port.ToString(CultureInfo.InvariantCulture);
        var (chains, routes, shared) = (
            new List<FilterChain>(),
            new List<RouteConfiguration>(),
            new List<VirtualHost>()
        );
        var claimed = new HashSet<string>(NameCase.Comparer);
        foreach (var service in ListServices(listener))
        {
            var leftOut = $"the service {GoQuote.Quote(service.Name)} is left out of the port {port}";
            if (context.Attempt(leftOut, () => BuildHost(service)) is not { } host)
            {
                continue;
            }

            if (_certificates.Build(listener, service) is not { } own)
            {
                shared.Add(host);
                continue;
            }

            List<string> names =
            [
                .. host
                    .Domains.Select(static it => it.Split(':')[0])
                    .Where(ServerNames.CanBeMatched)
                    .Where(claimed.Add),
            ];
            if (names.Count == 0)
            {
                context.Note($"{leftOut}: it has a certificate, and no host name of its own");
                continue;
            }

            Add($"{port}_{service.Name}", [host], own).FilterChainMatch = new FilterChainMatch
            {
                ServerNames = { names },
            };
        }

        var inspects = chains.Count > 0;
        if (shared.Count > 0)
        {
            Add(port, shared, _certificates.Build(listener));
        }

        return new FrontPort(listener.Protocol, chains, routes) { InspectsTls = inspects };

        FilterChain Add(string name, List<VirtualHost> hosts, TransportSocket? tls)
        {
            var manager = _style.Http(context, $"ingress_upstream_{name}", listener.Protocol, []);
            routes.Add(Frontend.BuildRoutes(context, name, listener.Port, hosts));
            chains.Add(new FilterChain { Filters = { _style.WithRoutesNamed(manager, name) }, TransportSocket = tls });
            context.Budget.Charge(chains[^1].CalculateSize());
            return chains[^1];
        }
    }

    /// <summary>Returns the services sorted by name. Services that match a wildcard inherit its settings.</summary>
    private IEnumerable<IngressService> ListServices(IngressListener listener)
    {
        var listed = (listener.Services ?? []).ToLookup(static it => it.Name == Wildcard);
        var found =
            from wildcard in listed[true].Take(1)
            from link in context.Read(new GatewayLinksQuery(frontend.Gateway.Name)) ?? []
            where link.FromWildcard && (link.Port, link.Protocol) == (listener.Port, listener.Protocol)
            select wildcard with
            {
                Name = link.Service.Name,
            };
        return listed[false]
            .Concat(found)
            .DistinctBy(static it => NameCase.Lower(it.Name))
            .OrderBy(static it => NameCase.Lower(it.Name), StringComparer.Ordinal);
    }

    /// <summary>Creates a service's virtual host with its header changes, and without routes.</summary>
    /// <exception cref="RenderException">Envoy would reject the virtual host.</exception>
    public static VirtualHost BuildEmptyHost(IngressService service) =>
        EnvoyRules.Checked(
            new VirtualHost
            {
                Name = service.Name,
                Domains = { service.Hosts is { Count: > 0 } hosts ? hosts : [$"{service.Name}.ingress.*"] },
                RequestHeadersToAdd = { ChainRoutes.HeadersToAdd(service.RequestHeaders) },
                RequestHeadersToRemove = { service.RequestHeaders?.Remove ?? [] },
                ResponseHeadersToAdd = { ChainRoutes.HeadersToAdd(service.ResponseHeaders) },
                ResponseHeadersToRemove = { service.ResponseHeaders?.Remove ?? [] },
            }
        );

    private VirtualHost? BuildHost(IngressService service)
    {
        if (Reach(service) is not { } backend)
        {
            return null;
        }

        var budget = frontend.GetOrAddRouteBudget(service.Name);
        budget.ThrowIfUsedUp();
        var valid = context.Attempt(
            $"the service {GoQuote.Quote(service.Name)} responds with status 500",
            () => BuildEmptyHost(service)
        );
        var host = valid ?? BuildEmptyHost(service with { RequestHeaders = null, ResponseHeaders = null });
        host.Routes.Add(valid is null ? [ChainRoutes.BuildFailure(ChainRoutes.MatchAll())] : backend.Routes);
        budget.Charge(host.CalculateSize());
        return host;
    }

    /// <summary>The service's limits and health check win over the gateway's defaults, field by field.</summary>
    private Backend? Reach(IngressService reached)
    {
        // All listeners share the clusters of a service. If any listener names the service explicitly, those settings
        // take precedence over the settings of a wildcard.
        var service = listings[reached.Name].FirstOrDefault(reached);
        var defaults = entry.Defaults ?? IngressLimits.Empty;
        var limits = new UpstreamLimits
        {
            MaxConnections = Limit(service.MaxConnections) ?? Limit(defaults.MaxConnections),
            MaxPendingRequests = Limit(service.MaxPendingRequests) ?? Limit(defaults.MaxPendingRequests),
            MaxConcurrentRequests = Limit(service.MaxConcurrentRequests) ?? Limit(defaults.MaxConcurrentRequests),
        };
        var (own, common) = (
            service.PassiveHealthCheck ?? PassiveHealthCheck.Empty,
            defaults.PassiveHealthCheck ?? PassiveHealthCheck.Empty
        );
        var check = new PassiveHealthCheck
        {
            Interval = own.Interval > GoDuration.Zero ? own.Interval : common.Interval,
            MaxFailures = own.MaxFailures > 0 ? own.MaxFailures : common.MaxFailures,
            EnforcingConsecutive5xx = own.EnforcingConsecutive5xx ?? common.EnforcingConsecutive5xx,
            MaxEjectionPercent = own.MaxEjectionPercent ?? common.MaxEjectionPercent,
            BaseEjectionTime = own.BaseEjectionTime ?? common.BaseEjectionTime,
        };
        return frontend.Reach(service.Name, limits == UpstreamLimits.Empty ? null : limits, check);

        static int? Limit(uint count) => count > 0 ? (int)Math.Min(count, int.MaxValue) : null;
    }
}
