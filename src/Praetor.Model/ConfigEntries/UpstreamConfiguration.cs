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
    /// <summary>Settings for single upstream services, which win over the defaults.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<UpstreamConfig>? Overrides { get; init; }

    /// <summary>Settings for all upstreams of the service.</summary>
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
                // Consul writes the partition and the namespace before the name, with colons between them; both are empty.
                yield return $"error in upstream override for :{upstream.Name}:{upstream.Peer} {fault}";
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
    /// <summary>The service; empty for the defaults.</summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    /// <summary>The peer that the service is imported from.</summary>
    public string Peer { get; init; } = "";

    /// <summary>A complete Envoy listener instead of the generated one.</summary>
    [FieldName("EnvoyListenerJSON")]
    [JsonField(OmitEmpty = true)]
    public string EnvoyListenerJson { get; init; } = "";

    /// <summary>A complete Envoy cluster instead of the generated one.</summary>
    [FieldName("EnvoyClusterJSON")]
    [JsonField(OmitEmpty = true)]
    public string EnvoyClusterJson { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Protocol { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public int ConnectTimeoutMs { get; init; }

    [JsonField(OmitEmpty = true)]
    public UpstreamLimits? Limits { get; init; }

    [JsonField(OmitEmpty = true)]
    public PassiveHealthCheck? PassiveHealthCheck { get; init; }

    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <summary><c>exact_balance</c> or empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string BalanceOutboundConnections { get; init; } = "";

    /// <summary>Adds what is set here to a proxy's settings, and replaces what was there.</summary>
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
        EntryRules.FaultOfAll(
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

/// <summary>The limits of a proxy for the connections and requests to a service. Null is Envoy's default, and 0 allows none.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record UpstreamLimits
{
    [JsonField(OmitEmpty = true)]
    public int? MaxConnections { get; init; }

    [JsonField(OmitEmpty = true)]
    public int? MaxPendingRequests { get; init; }

    [JsonField(OmitEmpty = true)]
    public int? MaxConcurrentRequests { get; init; }

    internal string? Fault() =>
        MaxConnections < 0 ? "max connections cannot be negative"
        : MaxPendingRequests < 0 ? "max pending requests cannot be negative"
        : MaxConcurrentRequests < 0 ? "max concurrent requests cannot be negative"
        : null;
}

/// <summary>When a proxy stops sending to an instance that fails.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record PassiveHealthCheck
{
    /// <summary>How often failures are counted.</summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration Interval { get; init; }

    /// <summary>After how many consecutive failures.</summary>
    [JsonField(OmitEmpty = true)]
    public uint MaxFailures { get; init; }

    /// <summary>The chance in percent that an instance is ejected after consecutive answers with a status of 5xx.</summary>
    [JsonField(OmitEmpty = true)]
    public uint? EnforcingConsecutive5xx { get; init; }

    /// <summary>How many of the instances may be ejected at a time, in percent.</summary>
    [JsonField(OmitEmpty = true)]
    public uint? MaxEjectionPercent { get; init; }

    /// <summary>For how long an instance is ejected at first.</summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration? BaseEjectionTime { get; init; }

    internal string? Fault() =>
        Interval < GoDuration.Zero ? "interval cannot be negative"
        : EnforcingConsecutive5xx > 100 ? "enforcing_consecutive_5xx must be a percentage between 0 and 100"
        : MaxEjectionPercent > 100 ? "max_ejection_percent must be a percentage between 0 and 100"
        : BaseEjectionTime?.Nanoseconds < 0 ? "base_ejection_time cannot be negative"
        : null;
}
