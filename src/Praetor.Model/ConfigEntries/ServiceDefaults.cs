using Praetor.Foundation.Decoding;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.Extensions;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries;

/// <summary>The entry <c>service-defaults</c>: what applies to all instances of a service and to their proxies.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record ServiceDefaults : ConfigEntryRecord, IConfigEntryRecord<ServiceDefaults>
{
    public string Kind { get; init; } = ConfigEntryKinds.ServiceDefaults;

    /// <summary>The name of the service that the defaults are for.</summary>
    public string Name { get; init; } = "";

    /// <summary><c>tcp</c>, <c>http</c>, <c>http2</c>, <c>grpc</c> or empty for the default.</summary>
    public string Protocol { get; init; } = "";

    /// <summary><c>transparent</c>, <c>direct</c> or empty for the default.</summary>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    public TransparentProxyConfig TransparentProxy { get; init; } = TransparentProxyConfig.Empty;

    /// <summary><c>strict</c>, <c>permissive</c> or empty for the default.</summary>
    [FieldName("MutualTLSMode")]
    [JsonField(OmitEmpty = true)]
    public string MutualTlsMode { get; init; } = "";

    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    public ExposeConfig Expose { get; init; } = ExposeConfig.Empty;

    /// <summary>The name that TLS connections to the service ask for, if it is outside of the mesh.</summary>
    [FieldName("ExternalSNI")]
    [JsonField(OmitEmpty = true)]
    public string ExternalSni { get; init; } = "";

    /// <summary>How the service's proxies reach other services.</summary>
    [JsonField(OmitEmpty = true)]
    public UpstreamConfiguration? UpstreamConfig { get; init; }

    /// <summary>Where the service is, if it is outside of the mesh and reached through a terminating gateway.</summary>
    [JsonField(OmitEmpty = true)]
    public DestinationConfig? Destination { get; init; }

    [JsonField(OmitEmpty = true)]
    public int MaxInboundConnections { get; init; }

    /// <summary>How long a proxy waits for a connection to its instance, in milliseconds.</summary>
    [JsonField(OmitEmpty = true)]
    public int LocalConnectTimeoutMs { get; init; }

    /// <summary>How long a proxy waits for its instance's answer, in milliseconds.</summary>
    [JsonField(OmitEmpty = true)]
    public int LocalRequestTimeoutMs { get; init; }

    /// <summary><c>exact_balance</c> or empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string BalanceInboundConnections { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }

    /// <summary>Only for HTTP protocols. From Consul 1.17.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public RateLimits? RateLimits { get; init; }

    /// <summary>The most KiB of headers in a request; null for the proxy's default. From Consul 1.21.</summary>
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

        return EntryRules.FaultOfMutualTls(MutualTlsMode)
            ?? EntryRules.FaultOfAll(EntryRules.MetaFaults(Meta).Concat(SettingFaults()))
            ?? EntryRules.After("invalid RateLimits.InstanceLevel: ", RateLimits?.InstanceLevel.Fault())
            ?? EntryRules.FaultOfHeaderSize(MaxRequestHeadersKB);
    }

    private List<string> SettingFaults()
    {
        List<string> faults = BalanceInboundConnections is "" or "exact_balance"
            ? []
            : [$"invalid value for balance_inbound_connections: {BalanceInboundConnections}"];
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
