using System.Globalization;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.ConnectionLimit.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.Foundation.Text;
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
internal sealed class PublicListener
{
    private const string Name = "public_listener";
    private const string EscapeHatch = "envoy_public_listener_json";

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

    private readonly RenderContext _context;
    private readonly PublicListenerInputs _inputs;
    private readonly string _service;
    private readonly FreeSettings _settings;
    private readonly ListenerStyle _style;
    private readonly TrustedPeers _peers;

    // Any protocol that is not HTTP-based counts as TCP.
    private readonly string _protocol;

    // The filters that the listener has got. Null if it has no HTTP filters.
    private RequestFilters? _filters;

    /// <param name="context">Provides the intentions, the peers and the certificates.</param>
    /// <param name="inputs">All other inputs.</param>
    /// <param name="service">The service that the sidecar acts as.</param>
    public PublicListener(RenderContext context, PublicListenerInputs inputs, string service)
    {
        _context = context;
        _inputs = inputs;
        _service = service;
        _settings = new FreeSettings(inputs.Proxy.Service.Proxy.Config, context);
        _style = ListenerStyle.FromProxy(inputs.Proxy, _settings);
        _peers = TrustedPeers.Read(context, new CallerBundlesQuery(service));
        _protocol = NameCase.Lower(_settings.Text("protocol"));
    }

    /// <summary>Reads the current inputs of a sidecar's listener.</summary>
    public static PublicListenerInputs ReadInputs(RenderContext context, ProxyRegistration proxy, FreeSettings settings)
    {
        var hasLimits =
            Protocols.IsHttp(NameCase.Lower(settings.Text("protocol"))) && settings.Text(EscapeHatch).Length == 0;
        var limits = hasLimits ? context.Read(new RequestLimits(proxy.Identity)) : null;

        // While the mesh config entry is missing, so is the identity, and the listener is not added.
        return new(proxy, MeshIdentity.FindMesh(context) ?? MeshConfig.Empty, limits ?? Buckets.None)
        {
            IsPermissive = IsPermissive(proxy.Service.Proxy),
        };
    }

    /// <summary>Whether the listener also accepts traffic without mTLS.</summary>
    public static bool IsPermissive(ConnectProxyConfig proxy) =>
        proxy is { MutualTlsMode: "permissive", Mode: CentralConfig.Transparent, LocalServicePort: > 0 };

    /// <summary>Adds the listener and its secrets. Returns false while an input is missing.</summary>
    public bool TryAddTo(ResourceSet resources)
    {
        var identity = MeshIdentity.Find(_context, _service, _style.CertificateForm);
        var listener = _settings.Text(EscapeHatch) is { Length: > 0 } json
            ? Users(EnvoyJson.Parse<Listener>(json))
            : Own();
        if (identity is null || listener is null)
        {
            return false;
        }

        var tls = identity.Incoming(resources, _protocol, (_service, _peers));
        foreach (var chain in ListenerStyle.ListChains(listener))
        {
            chain.TransportSocket = tls;
        }

        if (_inputs.IsPermissive)
        {
            AddPermissive(listener, _inputs.Proxy.Service.Proxy.LocalServicePort);
        }

        resources.Add(listener, routes: [], _inputs with { Providers = _filters?.Providers ?? [], Extensions = [] });
        return true;
    }

    private RequestFilters? ReadRequestFilters()
    {
        var current = _context.Require(new RequestIntentions(_service, _peers));
        return _filters = _inputs.Providers is { } earlier ? current?.WithEarlier(earlier) : current;
    }

    private Listener? Own()
    {
        var chain = new FilterChain();
        if (_settings.Number("max_inbound_connections") is > 0 and var count)
        {
            var limit = new ConnectionLimit { StatPrefix = "inbound_connection_limit", MaxConnections = (ulong)count };
            chain.Filters.Add(ListenerStyle.CreateFilter("envoy.filters.network.connection_limit", limit));
        }

        if (Protocols.IsHttp(_protocol))
        {
            if (ReadRequestFilters() is not { } intentions)
            {
                return null;
            }

            var route = ChainRoutes.ToCluster(Inbound.LocalCluster);
            route.Route_.Timeout = _settings.Milliseconds("local_request_timeout_ms")?.ToDuration();
            route.Route_.IdleTimeout = _settings.Milliseconds("local_idle_timeout_ms")?.ToDuration();

            // Rate limits follow the intentions, so that denied clients do not use up the limit.
            var manager = BuildManager([.. intentions, .. _inputs.Limits.Filters]);
            var routes = ChainRoutes.ForAllHosts(Name, Name, _inputs.Limits.Before(route));
            CallerPatterns.KeepHeader(manager, routes, _peers);
            chain.Filters.Add(ListenerStyle.WithRoutes(manager, routes));
        }
        else
        {
            if (_context.Require(new ConnectionIntentions(_service, _peers)) is not { } intentions)
            {
                return null;
            }

            chain.Filters.Insert(0, intentions);
            chain.Filters.Add(_style.Tcp(_context, Name, Inbound.LocalCluster));
        }

        var service = _inputs.Proxy.Service;
        var host = InboundHost.Choose(_settings, service.Address, _context.AgentSettings);
        var port = _settings.Number("bind_port", ushort.MaxValue) is > 0 and var bound ? bound : service.EffectivePort;
        var address =
            port == 0 && service.SocketPath.Length > 0
                ? Basics.CreatePipe(service.SocketPath)
                : host.CreateAddress(port);
        var listener = _style.NewListener(_context, Name, address, TrafficDirection.Inbound);
        listener.FilterChains.Add(chain);
        listener.ConnectionBalanceConfig = ListenerStyle.BuildBalance(_settings.Text("balance_inbound_connections"));
        return listener;
    }

    private HttpConnectionManager BuildManager(IReadOnlyList<HttpFilter> filters)
    {
        var forwardsCaller = _inputs.Mesh.Http?.SanitizeXForwardedClientCert != true;

        // As in the recordings of Consul, a gRPC service has no filter for the client's metadata.
        var hasMetadata = forwardsCaller && _protocol != "grpc";
        var manager = _style.Http(
            _context,
            Name,
            _protocol,
            hasMetadata ? filters.Append(CallerMetadata.Value) : filters
        );
        ListenerStyle.Normalize(manager, _inputs.Mesh);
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
    private Listener? Users(Listener listener)
    {
        foreach (var chain in ListenerStyle.ListChains(listener))
        {
            var filter = ListenerStyle.ManagerIn(chain);
            var manager = filter?.TypedConfig.Unpack<HttpConnectionManager>();
            if (manager is not null && Protocols.IsHttp(_protocol))
            {
                CallerPatterns.KeepHeader(manager, manager.RouteConfig, _peers);
                foreach (var filters in ListenerStyle.ListFilterLists(manager))
                {
                    // Read the intentions again for each filter list, so that the budget counts every copy.
                    var intentions = ReadRequestFilters();
                    intentions?.Reverse().ToList().ForEach(it => filters.Insert(0, it));
                }
            }
            else if (_context.Require(new ConnectionIntentions(_service, _peers)) is { } intentions)
            {
                chain.Filters.Insert(0, intentions);
            }

            if (filter is not null && manager is not null)
            {
                ListenerStyle.Normalize(manager, _inputs.Mesh);
                _context.Budget.Charge(manager.CalculateSize());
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
                Filters = { _style.Tcp(_context, $"permissive_{Name}", Inbound.LocalCluster) },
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
