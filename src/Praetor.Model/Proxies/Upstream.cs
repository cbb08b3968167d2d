using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>A service that a proxy connects to.</summary>
[WireRecord]
[JsonRecord(DecodesItself = true)]
[FilterRecord]
public sealed partial record Upstream
{
    /// <summary>
    /// The type of the upstream, which is <c>service</c> or <c>prepared_query</c>. The default is <c>service</c>.
    /// </summary>
    [JsonField(Aliases = ["destination_type"])]
    public string DestinationType { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["destination_namespace"])]
    public string DestinationNamespace { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["destination_partition"])]
    public string DestinationPartition { get; init; } = "";

    /// <summary>The cluster peer from which the upstream service is imported.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["destination_peer"])]
    public string DestinationPeer { get; init; } = "";

    /// <summary>The name of the service or prepared query to reach.</summary>
    [JsonField(Aliases = ["destination_name"])]
    public string DestinationName { get; init; } = "";

    /// <summary>
    /// This field of newer Consul versions is unsupported. Leave it empty. An upstream always reaches the default port.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true, Aliases = ["destination_port"])]
    [FilterField(Ignore = true)]
    public string DestinationPort { get; init; } = "";

    /// <summary>The datacenter of the upstream. The default is the local datacenter.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>
    /// The address on which the proxy listens for connections to this upstream. The default is <c>127.0.0.1</c>,
    /// and on an IPv6 node also <c>::1</c>.
    /// </summary>
    [JsonField(OmitEmpty = true, Aliases = ["local_bind_address"])]
    public string LocalBindAddress { get; init; } = "";

    /// <summary>The port at which the proxy listens for connections to this upstream.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["local_bind_port"])]
    public int LocalBindPort { get; init; }

    /// <summary>The Unix socket on which the proxy listens, instead of an address and port.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["local_bind_socket_path"])]
    public string LocalBindSocketPath { get; init; } = "";

    /// <summary>The file mode of the Unix socket in octal, for example <c>0600</c>.</summary>
    [JsonField(OmitEmpty = true, Aliases = ["local_bind_socket_mode"])]
    public string LocalBindSocketMode { get; init; } = "";

    /// <summary>
    /// Additional settings for this upstream, for example <c>protocol</c> or <c>connect_timeout_ms</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.MeshGateway"/>
    [JsonField(Aliases = ["mesh_gateway"])]
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <summary>The host names that an ingress gateway serves.</summary>
    [JsonField(Ignore = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyList<string>? IngressHosts { get; init; }

    /// <summary>Whether the upstream comes from a config entry instead of the registration.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public bool CentrallyConfigured { get; init; }
}
