using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>The proxy configuration of a sidecar or a gateway.</summary>
[WireRecord]
[JsonRecord(DecodesItself = true)]
[FilterRecord]
public sealed partial record ConnectProxyConfig
{
    /// <summary>Extensions that change the generated Envoy configuration.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }

    /// <summary>The name of the service for which the proxy accepts connections.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["destination_service_name"])]
    public string DestinationServiceName { get; init; } = "";

    /// <summary>The ID of the service instance whose sidecar this proxy is.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["destination_service_id"])]
    public string DestinationServiceID { get; init; } = "";

    /// <summary>The address at which the proxy reaches its application. The default is <c>127.0.0.1</c>.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["local_service_address"])]
    public string LocalServiceAddress { get; init; } = "";

    /// <summary>The port at which the proxy reaches its application.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["local_service_port"])]
    public int LocalServicePort { get; init; }

    /// <summary>The Unix socket at which the proxy reaches its application, instead of an address and port.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["local_service_socket_path"])]
    public string LocalServiceSocketPath { get; init; } = "";

    /// <summary>
    /// With <c>direct</c>, the application connects to the local ports of its upstreams. With <c>transparent</c>,
    /// firewall rules redirect the application's traffic to the proxy. The default is <c>direct</c>.
    /// </summary>
    [JsonField(GoType = "structs.ProxyMode")]
    public string Mode { get; init; } = "";

    /// <summary>Additional proxy settings, for example <c>protocol</c> or <c>local_connect_timeout_ms</c>.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <summary>The services that the application calls through the proxy.</summary>
    [JsonField(OmitEmpty = true, GoType = "structs.Upstreams")]
    public IReadOnlyList<Upstream>? Upstreams { get; init; }

    /// <summary>Defines whether traffic to other datacenters goes through mesh gateways.</summary>
    [JsonField(Aliases = ["mesh_gateway"])]
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <summary>
    /// HTTP paths that clients can reach through the proxy without a certificate, for example for health checks.
    /// </summary>
    public ExposeConfig Expose { get; init; } = ExposeConfig.Empty;

    /// <summary>The settings for the <c>transparent</c> mode.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["transparent_proxy"])]
    public TransparentProxyConfig TransparentProxy { get; init; } = TransparentProxyConfig.Empty;

    /// <summary><c>strict</c>, <c>permissive</c> or empty for the default.</summary>
    [FieldName("MutualTLSMode")]
    [JsonField(Ignore = true)]
    [FilterField(Ignore = true)]
    public string MutualTlsMode { get; init; } = "";

    /// <summary>The settings of the proxy's access logs.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["access_logs"])]
    [FilterField(Ignore = true)]
    public AccessLogsConfig AccessLogs { get; init; } = AccessLogsConfig.Empty;
}
