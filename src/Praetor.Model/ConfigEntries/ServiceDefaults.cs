using Praetor.Foundation.Decoding;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// The <c>service-defaults</c> config entry applies to all instances of a service and to their proxies.
/// </summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record ServiceDefaults : ConfigEntryRecord, IConfigEntryRecord<ServiceDefaults>
{
    /// <summary>The kind must be <c>service-defaults</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.ServiceDefaults;

    /// <summary>
    /// The name of the service that the config entry applies to. The wildcard <c>*</c> is not allowed. This field is
    /// required.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The protocol of the service, which is <c>tcp</c>, <c>http</c>, <c>http2</c> or <c>grpc</c>. Routers, splitters
    /// and HTTP rules in intentions do not work with <c>tcp</c>. The default is <c>tcp</c>.
    /// </summary>
    public string Protocol { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.Mode"/>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.TransparentProxy"/>
    public TransparentProxyConfig TransparentProxy { get; init; } = TransparentProxyConfig.Empty;

    /// <inheritdoc cref="ProxyDefaults.MutualTlsMode"/>
    [FieldName("MutualTLSMode")]
    [JsonField(OmitEmpty = true)]
    public string MutualTlsMode { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.MeshGateway"/>
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <inheritdoc cref="ConnectProxyConfig.Expose"/>
    public ExposeConfig Expose { get; init; } = ExposeConfig.Empty;

    /// <summary>
    /// The TLS server name (SNI) that proxies send to the service, if a system outside the service mesh serves it.
    /// </summary>
    [FieldName("ExternalSNI")]
    [JsonField(OmitEmpty = true)]
    public string ExternalSni { get; init; } = "";

    /// <summary>
    /// Defines how this service's proxies connect to other services. You cannot also set <c>Destination</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public UpstreamConfiguration? UpstreamConfig { get; init; }

    /// <summary>
    /// The addresses of an external service that transparent proxies reach through a terminating gateway.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public DestinationConfig? Destination { get; init; }

    /// <summary>
    /// The maximum number of connections that the proxy of one instance accepts at the same time. The default is no
    /// limit.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int MaxInboundConnections { get; init; }

    /// <summary>
    /// The timeout for connections from the proxy to its own application, in milliseconds. The default is <c>5000</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int LocalConnectTimeoutMs { get; init; }

    /// <summary>
    /// The timeout for HTTP requests from the proxy to its own application, in milliseconds. The default is chosen by
    /// the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int LocalRequestTimeoutMs { get; init; }

    /// <summary>
    /// The value <c>exact_balance</c> makes Envoy spread inbound connections evenly over its worker threads.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string BalanceInboundConnections { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.EnvoyExtensions"/>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }

    /// <summary>Limits the rate of requests to the service. The service must use an HTTP protocol.</summary>
    /// <remarks>Consul added this field in version 1.17.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public RateLimits? RateLimits { get; init; }

    /// <summary>
    /// The maximum size of a request's HTTP headers in KiB, up to 8192. If it is unset or 0, the proxy chooses the size.
    /// </summary>
    /// <remarks>Consul added this field in version 1.21.</remarks>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public uint? MaxRequestHeadersKB { get; init; }

    /// <inheritdoc/>
    public ServiceDefaults Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ServiceDefaults,
            Protocol = Protocol.ToLowerInvariant(),
            UpstreamConfig = UpstreamConfig?.Normalize(),
        };

    /// <inheritdoc/>
    public string? Fault()
    {
        if (Name.Length == 0)
        {
            return "Name is required";
        }

        if (Name == "*")
        {
            return "service-defaults name must be the name of a service, and not a wildcard";
        }

        return EntryRules.ValidateMutualTls(MutualTlsMode)
            ?? EntryRules.ValidateAll(EntryRules.MetaFaults(Meta).Concat(SettingFaults()))
            ?? EntryRules.After("invalid RateLimits.InstanceLevel: ", RateLimits?.InstanceLevel.Fault())
            ?? EntryRules.ValidateHeaderSize(MaxRequestHeadersKB);
    }

    private List<string> SettingFaults()
    {
        List<string> faults = BalanceInboundConnections is "" or "exact_balance"
            ? []
            : [$"invalid value for balance_inbound_connections: {BalanceInboundConnections}"];
        if (Protocol is not ("" or "tcp" or "http" or "http2" or "grpc"))
        {
            faults.Add($"invalid value for protocol: {Protocol}");
        }

        return UpstreamConfig is not null && Destination is not null
            ? [.. faults, "UpstreamConfig and Destination are mutually exclusive for service defaults"]
            :
            [
                .. faults,
                .. UpstreamConfig?.Faults() ?? [],
                .. Destination?.Faults() ?? [],
                .. EnvoyExtensionRules.Faults(EnvoyExtensions),
            ];
    }
}
