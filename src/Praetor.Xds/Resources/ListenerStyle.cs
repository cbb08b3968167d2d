using System.Globalization;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Http.Router.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Google.Protobuf;
using Google.Protobuf.Collections;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Secrets;
using Tracing = Envoy.Extensions.Filters.Network.HttpConnectionManager.V3.HttpConnectionManager.Types.Tracing;

namespace Praetor.Xds.Resources;

/// <summary>
/// Holds the settings that apply to all listeners of a proxy, and creates listeners and filters with them. When you set
/// another field of Envoy, also add it to <c>SupportedFields</c> in Praetor.Proxy, or the built-in proxy rejects it.
/// </summary>
/// <param name="Logs">Its access logs.</param>
/// <param name="TracingJson">The setting <c>envoy_listener_tracing_json</c>; empty for none.</param>
/// <param name="FetchTimeout">The setting <c>xds_fetch_timeout_ms</c>; zero for none.</param>
internal sealed record ListenerStyle(AccessLogsConfig Logs, string TracingJson, GoDuration FetchTimeout)
{
    public const string HttpManagerName = "envoy.filters.network.http_connection_manager";
    public const string RouterName = "envoy.filters.http.router";

    /// <summary>Envoy rejects a listener with a higher limit.</summary>
    public const int HeadersKiBMax = 8192;

    /// <summary>The setting <c>max_request_headers_kb</c>; null for Envoy's default.</summary>
    public uint? HeadersKiB { get; init; }

    public CertificateForm CertificateForm { get; init; }

    /// <inheritdoc cref="NodeKey.TextLength"/>
    public long TextLength => TracingJson.Length + new AccessLogSink(Logs).TextLength;

    public static ListenerStyle FromProxy(ProxyRegistration proxy, FreeSettings settings)
    {
        settings.NoteUnsupported("envoy_suppress_envoy_headers", "envoy_server_header_name");
        return new(
            proxy.Service.Proxy.AccessLogs,
            settings.Text("envoy_listener_tracing_json"),
            settings.Milliseconds("xds_fetch_timeout_ms") ?? default
        )
        {
            CertificateForm = proxy.CertificateForm,
            HeadersKiB = settings.Number("max_request_headers_kb", HeadersKiBMax) is > 0 and var size
                ? (uint)size
                : null,
        };
    }

    /// <summary>A listener without filters. Its name ends with its address.</summary>
    public Listener NewListener(RenderContext context, string name, Address address, TrafficDirection direction) =>
        new()
        {
            Name = FormatName(name, address),
            Address = address,
            TrafficDirection = direction,
            AccessLog = { AccessLogSink.ForListener(context, Logs) },
        };

    /// <summary>Returns the whole name of a listener, such as <c>db:127.0.0.1:9191</c>.</summary>
    public static string FormatName(string name, Address address) =>
        address.SocketAddress is { } socket
            ? string.Create(CultureInfo.InvariantCulture, $"{name}:{socket.Address}:{socket.PortValue}")
            : $"{name}:{address.Pipe.Path}";

    /// <summary>The filter that sends connections to a cluster.</summary>
    public Filter Tcp(RenderContext context, string statPrefix, string cluster) =>
        CreateFilter(
            "envoy.filters.network.tcp_proxy",
            new TcpProxy
            {
                StatPrefix = ToStatPrefix(statPrefix),
                Cluster = cluster,
                AccessLog = { AccessLogSink.ForFilter(context, Logs) },
            }
        );

    /// <summary>Creates an HTTP connection manager without routes.</summary>
    /// <param name="context">For logs and tracing.</param>
    /// <param name="statPrefix">The prefix of the connection manager's statistics.</param>
    /// <param name="protocol"><c>http</c>, <c>http2</c> or <c>grpc</c>.</param>
    /// <param name="filters">The filters that precede the router.</param>
    public HttpConnectionManager Http(
        RenderContext context,
        string statPrefix,
        string protocol,
        IEnumerable<HttpFilter> filters
    ) =>
        new()
        {
            StatPrefix = ToStatPrefix(statPrefix),
            HttpFilters =
            {
                protocol == "grpc" ? GrpcFilters() : [],
                filters,
                CreateHttpFilter(RouterName, new Router()),
            },

            // Envoy starts no traces itself, but propagates the application's traces.
            Tracing =
                (TracingJson.Length > 0 ? context.Read(new UsersTracing(TracingJson)) : null)
                ?? new Tracing { RandomSampling = new() },
            Http2ProtocolOptions = protocol is "http2" or "grpc" ? new Http2ProtocolOptions() : null,
            AccessLog = { AccessLogSink.ForFilter(context, Logs) },
            MaxRequestHeadersKb = HeadersKiB,
            UpgradeConfigs = { new HttpConnectionManager.Types.UpgradeConfig { UpgradeType = "websocket" } },
        };

    /// <summary>Creates the filter for a connection manager that fetches its routes over RDS.</summary>
    public Filter WithRoutesNamed(HttpConnectionManager manager, string routes)
    {
        manager.Rds = new Rds { ConfigSource = Basics.SameStream(FetchTimeout), RouteConfigName = routes };
        return CreateFilter(HttpManagerName, manager);
    }

    /// <summary>Creates the filter for a connection manager with inline routes.</summary>
    public static Filter WithRoutes(HttpConnectionManager manager, RouteConfiguration routes)
    {
        manager.RouteConfig = routes;
        return CreateFilter(HttpManagerName, manager);
    }

    /// <summary>
    /// Applies the request normalization of the <c>mesh</c> config entry. Envoy normalizes before any filter runs.
    /// </summary>
    public static void Normalize(HttpConnectionManager manager, MeshConfig mesh)
    {
        var rules = mesh.Http?.Incoming?.RequestNormalization ?? RequestNormalization.Empty;
        manager.NormalizePath = rules.InsecureDisablePathNormalization ? manager.NormalizePath : true;
        manager.MergeSlashes |= rules.MergeSlashes;
        manager.PathWithEscapedSlashesAction = rules.PathWithEscapedSlashesAction switch
        {
            "KEEP_UNCHANGED" => HttpConnectionManager.Types.PathWithEscapedSlashesAction.KeepUnchanged,
            "REJECT_REQUEST" => HttpConnectionManager.Types.PathWithEscapedSlashesAction.RejectRequest,
            "UNESCAPE_AND_REDIRECT" => HttpConnectionManager.Types.PathWithEscapedSlashesAction.UnescapeAndRedirect,
            "UNESCAPE_AND_FORWARD" => HttpConnectionManager.Types.PathWithEscapedSlashesAction.UnescapeAndForward,
            _ => manager.PathWithEscapedSlashesAction,
        };
        if (rules.HeadersWithUnderscoresAction is "REJECT_REQUEST" or "DROP_HEADER")
        {
            (manager.CommonHttpProtocolOptions ??= new()).HeadersWithUnderscoresAction =
                rules.HeadersWithUnderscoresAction == "DROP_HEADER"
                    ? HttpProtocolOptions.Types.HeadersWithUnderscoresAction.DropHeader
                    : HttpProtocolOptions.Types.HeadersWithUnderscoresAction.RejectRequest;
        }
    }

    /// <summary>
    /// Makes the connection manager append the client's certificate to the header <c>x-forwarded-client-cert</c>.
    /// </summary>
    public static void ForwardCaller(HttpConnectionManager manager)
    {
        manager.ForwardClientCertDetails = HttpConnectionManager.Types.ForwardClientCertDetails.AppendForward;
        manager.SetCurrentClientCertDetails = new()
        {
            Subject = true,
            Cert = true,
            Chain = true,
            Dns = true,
            Uri = true,
        };
    }

    /// <summary>Creates the listener filter that lets filter chains match the SNI.</summary>
    public static ListenerFilter TlsInspector() =>
        BuildListenerFilter(
            "envoy.filters.listener.tls_inspector",
            new Envoy.Extensions.Filters.Listener.TlsInspector.V3.TlsInspector()
        );

    /// <summary>
    /// Returns the configuration for <c>exact_balance</c>, which spreads connections evenly over Envoy's threads.
    /// Returns null for any other setting.
    /// </summary>
    public static Listener.Types.ConnectionBalanceConfig? BuildBalance(string setting) =>
        setting == "exact_balance" ? new() { ExactBalance = new() } : null;

    public static IEnumerable<FilterChain> ListChains(Listener listener) =>
        listener.DefaultFilterChain is { } other ? listener.FilterChains.Append(other) : listener.FilterChains;

    /// <summary>Returns a filter chain's HTTP connection manager, or null if it has none.</summary>
    public static Filter? ManagerIn(FilterChain chain) =>
        chain.Filters.FirstOrDefault(static it => it.TypedConfig?.Is(HttpConnectionManager.Descriptor) == true);

    /// <summary>
    /// Returns every filter list that a request can pass through. An upgrade with its own filters bypasses the main
    /// list.
    /// </summary>
    public static IEnumerable<RepeatedField<HttpFilter>> ListFilterLists(HttpConnectionManager manager) =>
        manager
            .UpgradeConfigs.Select(static it => it.Filters)
            .Where(static it => it.Count > 0)
            .Append(manager.HttpFilters);

    public static Filter CreateFilter(string name, IMessage config) =>
        new() { Name = name, TypedConfig = Basics.Pack(config) };

    public static HttpFilter CreateHttpFilter(string name, IMessage config) =>
        new() { Name = name, TypedConfig = Basics.Pack(config) };

    public static ListenerFilter BuildListenerFilter(string name, IMessage config) =>
        new() { Name = name, TypedConfig = Basics.Pack(config) };

    private static HttpFilter[] GrpcFilters() =>
        [
            CreateHttpFilter(
                "envoy.filters.http.grpc_stats",
                new Envoy.Extensions.Filters.Http.GrpcStats.V3.FilterConfig { StatsForAllMethods = true }
            ),
            CreateHttpFilter(
                "envoy.filters.http.grpc_http1_bridge",
                new Envoy.Extensions.Filters.Http.GrpcHttp1Bridge.V3.Config()
            ),
        ];

    /// <summary>A colon would end the name of a metric in statsd.</summary>
    private static string ToStatPrefix(string name) => name.Replace(':', '_');

    private sealed record UsersTracing(string Json) : Derived<Tracing>
    {
        public override string Subject => "the setting envoy_listener_tracing_json";

        public override long TextLength => Json.Length;

        public override bool IsCommon => true;

        protected override Tracing? Render(RenderContext context)
        {
            context.Budget.Charge(Json.Length);
            return EnvoyJson.Parse<Tracing>(Json);
        }
    }
}
