using System.Globalization;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.ConnectionLimit.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Xds.Authorization;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using HeaderToMetadata = Envoy.Extensions.Filters.Http.HeaderToMetadata.V3.Config;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// Renders a sidecar's public listener, which terminates mTLS, enforces intentions and forwards traffic to the
/// application.
/// </summary>
/// <param name="context">Provides the inputs.</param>
/// <param name="proxy">The sidecar.</param>
/// <param name="style">The sidecar's access log and tracing settings.</param>
/// <param name="protocol">The service's protocol. Any protocol that is not HTTP-based counts as TCP.</param>
internal sealed class PublicListener(
    RenderContext context,
    ProxyRegistration proxy,
    ListenerStyle style,
    string protocol
)
{
    private const string Name = "public_listener";

    // Copies the client's identity from the x-forwarded-client-cert header into metadata for later filters.
    private static readonly Lazy<HttpFilter> CallerMetadata = new(static () =>
        ListenerStyle.CreateHttpFilter(
            "envoy.filters.http.header_to_metadata",
            new HeaderToMetadata
            {
                RequestRules =
                {
                    ((string[])["trust-domain", "partition", "namespace", "datacenter", "service"]).Select(
                        BuildCallerRule
                    ),
                },
            }
        )
    );

    private readonly FreeSettings _settings = new(proxy.Service.Proxy.Config, context);
    private readonly TrustedPeers _peers = TrustedPeers.Read(context, new CallerBundlesQuery(proxy.Identity));

    /// <summary>Returns null while an input is missing.</summary>
    public Listener? At(InboundHost host)
    {
        var identity = MeshIdentity.Find(context, proxy.Identity);
        var listener = _settings.Text("envoy_public_listener_json") is { Length: > 0 } json
            ? Users(EnvoyJson.Parse<Listener>(json), identity?.Mesh)
            : Own(host, identity?.Mesh);
        if (identity is null || listener is null)
        {
            return null;
        }

        var tls = identity.Incoming(protocol, _peers);
        foreach (var chain in ListenerStyle.ListChains(listener))
        {
            chain.TransportSocket = tls;
        }

        if (IsPermissive(proxy.Service.Proxy))
        {
            AddPermissive(listener, proxy.Service.Proxy.LocalServicePort);
        }

        return listener;
    }

    /// <summary>Whether the listener also accepts traffic without mTLS.</summary>
    public static bool IsPermissive(ConnectProxyConfig proxy) =>
        proxy is { MutualTlsMode: "permissive", Mode: CentralConfig.Transparent, LocalServicePort: > 0 };

    private Listener? Own(InboundHost host, MeshConfig? mesh)
    {
        var chain = new FilterChain();
        if (_settings.Number("max_inbound_connections") is > 0 and var count)
        {
            var limit = new ConnectionLimit { StatPrefix = "inbound_connection_limit", MaxConnections = (ulong)count };
            chain.Filters.Add(ListenerStyle.CreateFilter("envoy.filters.network.connection_limit", limit));
        }

        if (Protocols.IsHttp(protocol))
        {
            var limits = context.Read(new RequestLimits(proxy.Identity)) ?? Buckets.None;
            if (context.Require(new RequestIntentions(proxy.Identity, _peers)) is not { } intentions || mesh is null)
            {
                return null;
            }

            var route = ChainRoutes.ToCluster(Inbound.LocalCluster);
            route.Route_.Timeout = _settings.Milliseconds("local_request_timeout_ms")?.ToDuration();
            route.Route_.IdleTimeout = _settings.Milliseconds("local_idle_timeout_ms")?.ToDuration();

            // Rate limits follow the intentions, so that denied clients do not use up the limit.
            var manager = BuildManager([.. intentions, .. limits.Filters], mesh);
            var routes = ChainRoutes.ForAllHosts(Name, Name, limits.Before(route));
            CallerPatterns.KeepHeader(manager, routes, _peers);
            chain.Filters.Add(ListenerStyle.WithRoutes(manager, routes));
        }
        else
        {
            if (context.Require(new ConnectionIntentions(proxy.Identity, _peers)) is not { } intentions)
            {
                return null;
            }

            chain.Filters.Insert(0, intentions);
            chain.Filters.Add(style.Tcp(context, Name, Inbound.LocalCluster));
        }

        var port = _settings.Number("bind_port", ushort.MaxValue) is > 0 and var bound
            ? bound
            : proxy.Service.EffectivePort;
        var address =
            port == 0 && proxy.Service.SocketPath.Length > 0
                ? Basics.CreatePipe(proxy.Service.SocketPath)
                : host.CreateAddress(port);
        var listener = style.NewListener(context, Name, address, TrafficDirection.Inbound);
        listener.FilterChains.Add(chain);
        listener.ConnectionBalanceConfig = ListenerStyle.BuildBalance(_settings.Text("balance_inbound_connections"));
        return listener;
    }

    private HttpConnectionManager BuildManager(IReadOnlyList<HttpFilter> filters, MeshConfig mesh)
    {
        var forwardsCaller = protocol != "grpc" && mesh.Http?.SanitizeXForwardedClientCert != true;
        var manager = style.Http(
            context,
            Name,
            protocol,
            forwardsCaller ? filters.Append(CallerMetadata.Value) : filters
        );
        ListenerStyle.Normalize(manager, mesh);
        if (forwardsCaller)
        {
            ListenerStyle.ForwardCaller(manager);
        }

        return manager;
    }

    /// <summary>
    /// Adds the intentions to every filter chain of a user-defined listener. They apply to requests if both the chain
    /// and the service use HTTP, and otherwise to connections.
    /// </summary>
    private Listener? Users(Listener listener, MeshConfig? mesh)
    {
        foreach (var chain in ListenerStyle.ListChains(listener))
        {
            var filter = ListenerStyle.ManagerIn(chain);
            var manager = filter?.TypedConfig.Unpack<HttpConnectionManager>();
            if (manager is not null && Protocols.IsHttp(protocol))
            {
                CallerPatterns.KeepHeader(manager, manager.RouteConfig, _peers);
                foreach (var filters in ListenerStyle.ListFilterLists(manager))
                {
                    // Read the intentions again for each filter list, so that the budget counts every copy.
                    var intentions = context.Require(new RequestIntentions(proxy.Identity, _peers)) ?? [];
                    intentions.Reverse().ToList().ForEach(it => filters.Insert(0, it));
                }
            }
            else if (context.Require(new ConnectionIntentions(proxy.Identity, _peers)) is { } intentions)
            {
                chain.Filters.Insert(0, intentions);
            }

            if (filter is not null && manager is not null && mesh is not null)
            {
                ListenerStyle.Normalize(manager, mesh);
                context.Budget.Charge(manager.CalculateSize());
                filter.TypedConfig = Basics.Pack(manager);
            }
        }

        return listener;
    }

    /// <summary>Traffic that was sent to the application's own port passes without TLS and intentions.</summary>
    private void AddPermissive(Listener listener, int port)
    {
        listener.FilterChains.Add(
            new FilterChain
            {
                FilterChainMatch = new FilterChainMatch { DestinationPort = (uint)port },
                Filters = { style.Tcp(context, $"permissive_{Name}", Inbound.LocalCluster) },
            }
        );
        listener.ListenerFilters.Add(OutboundListener.OriginalDestination());
    }

    private static HeaderToMetadata.Types.Rule BuildCallerRule(string key, int index) =>
        new()
        {
            Header = CallerPatterns.HeaderName,
            OnHeaderPresent = new()
            {
                MetadataNamespace = "consul",
                Key = key,
                RegexValueRewrite = new()
                {
                    Pattern = Matchers.Pattern(
                        ".*URI=spiffe://([^/]+.[^/]+)(?:/ap/([^/]+))?/ns/([^/]+)/dc/([^/]+)/svc/([^/;,]+).*"
                    ),
                    Substitution = string.Create(CultureInfo.InvariantCulture, $"\\{index + 1}"),
                },
            },
        };
}
