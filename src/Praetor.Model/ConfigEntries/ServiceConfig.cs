using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// Requests the settings that config entries define for a service's proxy (<c>ConfigEntry.ResolveServiceConfig</c>).
/// The request has only those fields of the proxy's registration that affect its upstreams. The caller merges the rest.
/// </summary>
[WireRecord]
public sealed partial record ServiceConfigRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The sidecar's destination service, or the gateway's own service name.</summary>
    public string Name { get; init; } = "";

    /// <summary>The mesh gateway mode of the registration.</summary>
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <summary>The mode of the registration.</summary>
    public string Mode { get; init; } = "";

    /// <summary>The upstreams of the registration.</summary>
    public IReadOnlyList<PeeredServiceName>? UpstreamServiceNames { get; init; }

    /// <summary>The request for a proxy or gateway.</summary>
    /// <param name="service">The name of its service.</param>
    /// <param name="proxy">Its registration.</param>
    public static ServiceConfigRequest For(string service, ConnectProxyConfig proxy) =>
        new()
        {
            Name = proxy.DestinationServiceName.Length > 0 ? proxy.DestinationServiceName : service,
            MeshGateway = proxy.MeshGateway,
            Mode = proxy.Mode,
            UpstreamServiceNames = proxy.Upstreams?.Where(IsService).Select(ToName).ToArray() is { Length: > 0 } names
                ? names
                : null,
        };

    /// <summary>Whether an upstream is a service. Config entries do not apply to prepared queries.</summary>
    public static bool IsService(Upstream upstream) => upstream.DestinationType is "" or "service";

    public static PeeredServiceName ToName(Upstream upstream) =>
        new()
        {
            ServiceName = new ServiceName { Name = upstream.DestinationName },
            Peer = upstream.DestinationPeer,
        };
}

/// <summary>The settings that config entries define for a service's proxy.</summary>
/// <remarks>Only an agent's files have this record as JSON. Later releases of Consul write more fields there.</remarks>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record ServiceConfigResponse : QueryMeta
{
    /// <summary>Settings for the proxy itself, such as Envoy.</summary>
    public IReadOnlyDictionary<string, object?>? ProxyConfig { get; init; }

    public IReadOnlyList<UpstreamSettings>? UpstreamConfigs { get; init; }

    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    public ExposeConfig Expose { get; init; } = ExposeConfig.Empty;

    public TransparentProxyConfig TransparentProxy { get; init; } = TransparentProxyConfig.Empty;

    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    [FieldName("MutualTLSMode")]
    [JsonField(OmitEmpty = true)]
    public string MutualTlsMode { get; init; } = "";

    public DestinationConfig Destination { get; init; } = DestinationConfig.Empty;

    public AccessLogsConfig AccessLogs { get; init; } = AccessLogsConfig.Empty;

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }
}

/// <summary>The settings that config entries define for one upstream of a proxy.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record UpstreamSettings
{
    /// <summary>The upstream service, or <c>*</c> for all upstreams that are not listed by name.</summary>
    public PeeredServiceName Upstream { get; init; } = PeeredServiceName.Empty;

    /// <summary>The settings, in the format of an upstream's <c>Config</c>.</summary>
    public IReadOnlyDictionary<string, object?>? Config { get; init; }
}
