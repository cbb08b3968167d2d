using Praetor.Foundation.Decoding;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>How a service's proxies reach other services.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record UpstreamConfiguration
{
    /// <summary>
    /// The settings for individual upstream services. These settings take precedence over <c>Defaults</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<UpstreamConfig>? Overrides { get; init; }

    /// <summary>The settings for all upstreams of the service.</summary>
    [JsonField(OmitEmpty = true)]
    public UpstreamConfig? Defaults { get; init; }

    internal UpstreamConfiguration Normalize() =>
        this with
        {
            Overrides = Overrides?.Select(upstream => upstream.Normalize()).ToArray(),
            Defaults = Defaults?.Normalize(),
        };

    internal IEnumerable<string> Faults()
    {
        foreach (var upstream in Overrides ?? [])
        {
            var fault =
                upstream.Name.Length == 0 ? "Name is required"
                : upstream.Name == "*" ? "Wildcard name is not supported"
                : upstream.Fault();
            if (fault is not null)
            {
                yield return $"error in upstream override for {upstream.Name}:{upstream.Peer}: {fault}";
            }
        }

        if (Defaults is { } defaults)
        {
            var fault =
                defaults.Name.Length > 0 ? "Name must be empty"
                : defaults.Peer.Length > 0 ? "Peer must be empty"
                : defaults.Fault();
            if (fault is not null)
            {
                yield return $"error in upstream defaults: {fault}";
            }
        }
    }
}

/// <summary>How proxies reach a service, or all services.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record UpstreamConfig
{
    /// <summary>
    /// The name of the upstream service. An override needs a name, and <c>Defaults</c> must not have one.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    /// <summary>The cluster peer from which the upstream is imported. Only an override can have a peer.</summary>
    public string Peer { get; init; } = "";

    /// <summary>
    /// A complete Envoy listener in JSON, which replaces the generated listener. Setting this field needs
    /// <c>mesh:write</c>.
    /// </summary>
    [FieldName("EnvoyListenerJSON")]
    [JsonField(OmitEmpty = true)]
    public string EnvoyListenerJson { get; init; } = "";

    /// <summary>
    /// A complete Envoy cluster in JSON, which replaces the generated cluster. Setting this field needs
    /// <c>mesh:write</c>.
    /// </summary>
    [FieldName("EnvoyClusterJSON")]
    [JsonField(OmitEmpty = true)]
    public string EnvoyClusterJson { get; init; } = "";

    /// <summary>
    /// The protocol for this upstream, which is <c>tcp</c>, <c>http</c>, <c>http2</c> or <c>grpc</c>. The default is
    /// the upstream service's protocol.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Protocol { get; init; } = "";

    /// <summary>
    /// The timeout for connecting to the upstream, in milliseconds. The default is the resolver's
    /// <c>ConnectTimeout</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int ConnectTimeoutMs { get; init; }

    /// <summary>Limits the connections and requests from one proxy to the upstream (circuit breaking).</summary>
    [JsonField(OmitEmpty = true)]
    public UpstreamLimits? Limits { get; init; }

    /// <summary>
    /// Defines when a proxy temporarily ejects a failing instance from load balancing (outlier detection).
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public PassiveHealthCheck? PassiveHealthCheck { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.MeshGateway"/>
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <summary>
    /// The value <c>exact_balance</c> makes Envoy spread outbound connections evenly over its worker threads.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string BalanceOutboundConnections { get; init; } = "";

    /// <summary>Copies the fields that are set into a proxy's settings, overwriting existing values.</summary>
    public void AddTo(SortedList<string, object?> config)
    {
        config.SetAny("envoy_listener_json", EnvoyListenerJson);
        config.SetAny("envoy_cluster_json", EnvoyClusterJson);
        config.SetAny("protocol", Protocol);
        config.SetPositive("connect_timeout_ms", ConnectTimeoutMs);
        config.SetAny("balance_outbound_connections", BalanceOutboundConnections);
        config.SetMeshGateway(MeshGateway);
        if (Limits is { } limits)
        {
            config["limits"] = ProxySettings.Map(
                ("MaxConcurrentRequests", (long?)limits.MaxConcurrentRequests),
                ("MaxConnections", (long?)limits.MaxConnections),
                ("MaxPendingRequests", (long?)limits.MaxPendingRequests)
            );
        }

        if (PassiveHealthCheck is { } check)
        {
            config["passive_health_check"] = ProxySettings.Map(
                ("BaseEjectionTime", check.BaseEjectionTime?.Nanoseconds),
                ("EnforcingConsecutive5xx", (long?)check.EnforcingConsecutive5xx),
                ("Interval", check.Interval.Nanoseconds),
                ("MaxEjectionPercent", (long?)check.MaxEjectionPercent),
                ("MaxFailures", (long)check.MaxFailures)
            );
        }
    }

    internal UpstreamConfig Normalize() =>
        this with
        {
            Protocol = Protocol.ToLowerInvariant(),
            ConnectTimeoutMs = Math.Max(ConnectTimeoutMs, 0),
        };

    internal string? Fault() =>
        EntryRules.ValidateAll(
            new[]
            {
                EntryRules.After("passive health check ", PassiveHealthCheck?.Fault()),
                Limits?.Fault(),
                BalanceOutboundConnections is "" or "exact_balance"
                    ? null
                    : $"invalid value for balance_outbound_connections: {BalanceOutboundConnections}",
            }.OfType<string>()
        );
}

/// <summary>
/// The limits of a proxy for the connections and requests to a service. Null is Envoy's default, and 0 allows none.
/// </summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record UpstreamLimits
{
    /// <summary>
    /// The maximum number of connections to the upstream. Zero does not mean unlimited. The default is chosen by the
    /// proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int? MaxConnections { get; init; }

    /// <summary>
    /// The maximum number of HTTP requests that wait for a connection. Zero does not mean unlimited. The default is
    /// chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int? MaxPendingRequests { get; init; }

    /// <summary>
    /// The maximum number of HTTP requests in progress. Zero does not mean unlimited. The default is chosen by the
    /// proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int? MaxConcurrentRequests { get; init; }

    internal string? Fault()
    {
        if (MaxConnections < 0)
        {
            return "max connections cannot be negative";
        }

        if (MaxPendingRequests < 0)
        {
            return "max pending requests cannot be negative";
        }

        if (MaxConcurrentRequests < 0)
        {
            return "max concurrent requests cannot be negative";
        }

        return null;
    }
}

/// <summary>When a proxy stops sending to an instance that fails.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record PassiveHealthCheck
{
    /// <summary>How often the proxy reviews which instances are ejected. The default is chosen by the proxy.</summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration Interval { get; init; }

    /// <summary>
    /// The number of consecutive failures after which the proxy ejects an instance. The default is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public uint MaxFailures { get; init; }

    /// <summary>
    /// The probability, in percent, that the proxy ejects an instance that has reached <c>MaxFailures</c>. The default
    /// is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public uint? EnforcingConsecutive5xx { get; init; }

    /// <summary>
    /// The highest percentage of instances that may be ejected at the same time. The default is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public uint? MaxEjectionPercent { get; init; }

    /// <summary>How long the first ejection of an instance lasts. The default is chosen by the proxy.</summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration? BaseEjectionTime { get; init; }

    internal string? Fault()
    {
        if (Interval < GoDuration.Zero)
        {
            return "interval cannot be negative";
        }

        if (EnforcingConsecutive5xx > 100)
        {
            return "enforcing_consecutive_5xx must be a percentage between 0 and 100";
        }

        if (MaxEjectionPercent > 100)
        {
            return "max_ejection_percent must be a percentage between 0 and 100";
        }

        if (BaseEjectionTime?.Nanoseconds < 0)
        {
            return "base_ejection_time cannot be negative";
        }

        return null;
    }
}
