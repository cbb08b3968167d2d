using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Resources;

/// <summary>
/// The settings for calling an upstream, without its listener address. They are plain values, so proxies with equal
/// settings share the resources.
/// </summary>
/// <param name="Name">
/// The name of its listener and routes: <c>db</c>, <c>db?dc=dc2</c>, <c>db?peer=east</c>, <c>prepared_query:near</c>.
/// </param>
internal sealed record UpstreamTarget(string Name)
{
    /// <summary>Null for a prepared query, and for a service of a peer.</summary>
    public ChainQuery? Chain { get; init; }

    /// <summary>The query for a prepared query upstream. Null if the upstream is a service.</summary>
    public PreparedInstancesQuery? Query { get; init; }

    /// <summary>The imported service. Null unless the upstream is a peer's service.</summary>
    public ServiceKey? Import { get; init; }

    /// <summary>
    /// The mesh gateway mode for a peer's service. Other services have the mode in their chain query.
    /// </summary>
    public string GatewayMode { get; init; } = "";

    /// <summary>
    /// The protocol override, in lower case. If empty, the protocol of the discovery chain or the peer applies.
    /// </summary>
    public string Protocol { get; init; } = "";

    /// <summary>Zero for the default.</summary>
    public GoDuration ConnectTimeout { get; init; }

    public UpstreamLimits? Limits { get; init; }

    public PassiveHealthCheck? HealthCheck { get; init; }

    /// <summary>The setting <c>envoy_cluster_json</c>; empty for none.</summary>
    public string ClusterJson { get; init; } = "";

    /// <summary>
    /// The services whose clusters cannot have their usual names at this proxy, joined by
    /// <see cref="ChainNames.Separator"/>. Nearly always empty. It is a string so that equal upstreams compare as
    /// equal.
    /// </summary>
    public string RenamedServices { get; init; } = "";

    /// <summary>The plain name of the service or prepared query, by which extensions select it.</summary>
    public string Service => Chain?.Service ?? Query?.Name ?? Import?.Name ?? "";

    public TrafficKey TrafficKey => TrafficKey.To(Service);

    /// <inheritdoc cref="NodeKey.TextLength"/>
    public long TextLength => Protocol.Length + ClusterJson.Length + (Chain?.GatewayMode ?? GatewayMode).Length;

    public string Subject => $"the upstream {GoQuote.Quote(Name)}";

    /// <param name="context">Provides the agent's settings and collects notes.</param>
    /// <param name="upstream">The registered upstream.</param>
    /// <param name="gateway">The proxy's mesh gateway mode, which the upstream may override.</param>
    public static UpstreamTarget Create(RenderContext context, Upstream upstream, MeshGatewayConfig gateway)
    {
        var settings = new FreeSettings(upstream.Config, context);
        var isQuery = upstream.DestinationType == "prepared_query";
        var datacenter = InstancesQuery.NormalizeDatacenter(upstream.Datacenter, context.AgentSettings);
        var protocol = NameCase.Lower(settings.Text("protocol"));
        var timeout = settings.Milliseconds("connect_timeout_ms") ?? default;
        var mode = upstream.MeshGateway.Mode.Length > 0 ? upstream.MeshGateway.Mode : gateway.Mode;
        var isImport = !isQuery && upstream.DestinationPeer.Length > 0;
        var place =
            isImport ? $"?peer={upstream.DestinationPeer}"
            : upstream.Datacenter.Length > 0 ? $"?dc={upstream.Datacenter}"
            : "";
        var limits = settings.Map("limits");
        var check = settings.Map("passive_health_check");
        limits.NoteUnsupported("passive_health_check");
        check.NoteUnsupported(
            "consecutive_5xx",
            "consecutive_gateway_failure",
            "enforcing_consecutive_gateway_failure"
        );
        return new UpstreamTarget($"{(isQuery ? "prepared_query:" : "")}{upstream.DestinationName}{place}")
        {
            Chain =
                isQuery || isImport
                    ? null
                    : new ChainQuery(upstream.DestinationName)
                    {
                        Datacenter = datacenter,
                        Protocol = protocol,
                        ConnectTimeout = timeout,
                        GatewayMode = mode,
                    },
            Import = isImport ? new ServiceKey(upstream.DestinationName, upstream.DestinationPeer) : null,
            GatewayMode = isImport ? mode : "",
            Query = isQuery ? new PreparedInstancesQuery(upstream.DestinationName, datacenter) : null,
            Protocol = protocol,
            ConnectTimeout = timeout,
            Limits = ReadLimits(limits),
            HealthCheck = ReadHealthCheck(check),
            ClusterJson = settings.Text("envoy_cluster_json"),
            RenamedServices = context.RenamedServices,
        };
    }

    /// <summary>Returns the upstream's protocol override, or else the given protocol.</summary>
    public string ProtocolOr(string ofChain) => Protocol.Length > 0 ? Protocol : ofChain;

    private static UpstreamLimits? ReadLimits(FreeSettings limits) =>
        !limits.IsPresent
            ? null
            : new UpstreamLimits
            {
                MaxConnections = limits.Number("max_connections"),
                MaxPendingRequests = limits.Number("max_pending_requests"),
                MaxConcurrentRequests = limits.Number("max_concurrent_requests"),
            };

    private static PassiveHealthCheck? ReadHealthCheck(FreeSettings check) =>
        !check.IsPresent
            ? null
            : new PassiveHealthCheck
            {
                Interval = check.Duration("interval") ?? default,
                MaxFailures = (uint?)check.Number("max_failures") ?? 0,
                EnforcingConsecutive5xx = (uint?)check.Number("enforcing_consecutive_5xx"),
                MaxEjectionPercent = (uint?)check.Number("max_ejection_percent"),
                BaseEjectionTime = check.Duration("base_ejection_time"),
            };
}
