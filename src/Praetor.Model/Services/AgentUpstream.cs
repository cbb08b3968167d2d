using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.Services;

/// <summary>A service that a proxy connects to, as the proxy's own agent shows it.</summary>
[JsonRecord(GoType = "api.Upstream")]
public sealed partial record AgentUpstream
{
    /// <inheritdoc cref="Upstream.DestinationType"/>
    [JsonField(OmitEmpty = true)]
    public string DestinationType { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string DestinationPartition { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string DestinationNamespace { get; init; } = "";

    /// <inheritdoc cref="Upstream.DestinationPeer"/>
    [JsonField(OmitEmpty = true)]
    public string DestinationPeer { get; init; } = "";

    /// <inheritdoc cref="Upstream.DestinationName"/>
    public string DestinationName { get; init; } = "";

    /// <inheritdoc cref="Upstream.DestinationPort"/>
    [JsonField(OmitEmpty = true)]
    public string DestinationPort { get; init; } = "";

    /// <inheritdoc cref="Upstream.Datacenter"/>
    [JsonField(OmitEmpty = true)]
    public string Datacenter { get; init; } = "";

    /// <inheritdoc cref="Upstream.LocalBindAddress"/>
    [JsonField(OmitEmpty = true)]
    public string LocalBindAddress { get; init; } = "";

    /// <inheritdoc cref="Upstream.LocalBindPort"/>
    [JsonField(OmitEmpty = true)]
    public int LocalBindPort { get; init; }

    /// <inheritdoc cref="Upstream.LocalBindSocketPath"/>
    [JsonField(OmitEmpty = true)]
    public string LocalBindSocketPath { get; init; } = "";

    /// <inheritdoc cref="Upstream.LocalBindSocketMode"/>
    [JsonField(OmitEmpty = true)]
    public string LocalBindSocketMode { get; init; } = "";

    /// <inheritdoc cref="Upstream.Config"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.MeshGateway"/>
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <inheritdoc cref="Upstream.CentrallyConfigured"/>
    [JsonField(OmitEmpty = true)]
    public bool CentrallyConfigured { get; init; }

    public static AgentUpstream From(Upstream upstream) =>
        new()
        {
            DestinationType = upstream.DestinationType,
            DestinationPartition = upstream.DestinationPartition,
            DestinationNamespace = upstream.DestinationNamespace,
            DestinationPeer = upstream.DestinationPeer,
            DestinationName = upstream.DestinationName,
            DestinationPort = upstream.DestinationPort,
            Datacenter = upstream.Datacenter,
            LocalBindAddress = upstream.LocalBindAddress,
            LocalBindPort = upstream.LocalBindPort,
            LocalBindSocketPath = upstream.LocalBindSocketPath,
            LocalBindSocketMode = upstream.LocalBindSocketMode,
            Config = upstream.Config,
            MeshGateway = upstream.MeshGateway,
            CentrallyConfigured = upstream.CentrallyConfigured,
        };

    internal Upstream ToUpstream() =>
        new()
        {
            DestinationType = DestinationType,
            DestinationPartition = DestinationPartition,
            DestinationNamespace = DestinationNamespace,
            DestinationPeer = DestinationPeer,
            DestinationName = DestinationName,
            DestinationPort = DestinationPort,
            Datacenter = Datacenter,
            LocalBindAddress = LocalBindAddress,
            LocalBindPort = LocalBindPort,
            LocalBindSocketPath = LocalBindSocketPath,
            LocalBindSocketMode = LocalBindSocketMode,
            Config = Config,
            MeshGateway = MeshGateway,
            CentrallyConfigured = CentrallyConfigured,
        };
}
