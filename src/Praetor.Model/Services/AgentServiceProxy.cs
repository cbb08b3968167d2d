using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.Services;

/// <summary>
/// A proxy configuration in the format of the agent API. It omits different members than
/// <see cref="ConnectProxyConfig"/> does.
/// </summary>
[JsonRecord(GoType = "api.AgentServiceConnectProxyConfig")]
public sealed partial record AgentServiceProxy
{
    /// <inheritdoc cref="ConnectProxyConfig.EnvoyExtensions"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<EnvoyExtension>? EnvoyExtensions { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.DestinationServiceName"/>
    [JsonField(OmitEmpty = true)]
    public string DestinationServiceName { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.DestinationServiceID"/>
    [JsonField(OmitEmpty = true)]
    public string DestinationServiceID { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.LocalServiceAddress"/>
    [JsonField(OmitEmpty = true)]
    public string LocalServiceAddress { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.LocalServicePort"/>
    [JsonField(OmitEmpty = true)]
    public int LocalServicePort { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.LocalServiceSocketPath"/>
    [JsonField(OmitEmpty = true)]
    public string LocalServiceSocketPath { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.Mode"/>
    [JsonField(OmitEmpty = true)]
    public string Mode { get; init; } = "";

    /// <inheritdoc cref="ConnectProxyConfig.TransparentProxy"/>
    [JsonField(OmitEmpty = true)]
    public TransparentProxyConfig? TransparentProxy { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.Config"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.Upstreams"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AgentUpstream>? Upstreams { get; init; }

    /// <inheritdoc cref="ConnectProxyConfig.MeshGateway"/>
    public MeshGatewayConfig MeshGateway { get; init; } = MeshGatewayConfig.Empty;

    /// <inheritdoc cref="ConnectProxyConfig.Expose"/>
    public AgentExposeConfig Expose { get; init; } = AgentExposeConfig.Empty;

    /// <inheritdoc cref="ConnectProxyConfig.AccessLogs"/>
    [JsonField(OmitEmpty = true)]
    public AccessLogsConfig? AccessLogs { get; init; }

    public static AgentServiceProxy From(ConnectProxyConfig proxy) =>
        new()
        {
            EnvoyExtensions = proxy.EnvoyExtensions,
            DestinationServiceName = proxy.DestinationServiceName,
            DestinationServiceID = proxy.DestinationServiceID,
            LocalServiceAddress = proxy.LocalServiceAddress,
            LocalServicePort = proxy.LocalServicePort,
            LocalServiceSocketPath = proxy.LocalServiceSocketPath,
            Mode = proxy.Mode,
            TransparentProxy = OrNull(proxy.TransparentProxy, TransparentProxyConfig.Empty),
            Config = proxy.Config,
            Upstreams = proxy.Upstreams is { } upstreams ? [.. upstreams.Select(AgentUpstream.From)] : null,
            MeshGateway = proxy.MeshGateway,
            Expose = AgentExposeConfig.From(proxy.Expose),
            AccessLogs = OrNull(proxy.AccessLogs, AccessLogsConfig.Empty),
        };

    /// <summary>The configuration as the catalog stores it, for a service that a transaction writes.</summary>
    public ConnectProxyConfig ToConfig() =>
        new()
        {
            EnvoyExtensions = EnvoyExtensions,
            DestinationServiceName = DestinationServiceName,
            DestinationServiceID = DestinationServiceID,
            LocalServiceAddress = LocalServiceAddress,
            LocalServicePort = LocalServicePort,
            LocalServiceSocketPath = LocalServiceSocketPath,
            Mode = Mode,
            TransparentProxy = TransparentProxy ?? TransparentProxyConfig.Empty,
            Config = Config,
            Upstreams = Upstreams?.Select(static upstream => upstream.ToUpstream()).ToArray(),
            MeshGateway = MeshGateway,
            Expose = new ExposeConfig
            {
                Checks = Expose.Checks,
                Paths = Expose.Paths?.Select(static path => path.ToPath()).ToArray(),
            },
            AccessLogs = AccessLogs ?? AccessLogsConfig.Empty,
        };

    /// <summary>Null for an empty value, which is omitted.</summary>
    private static T? OrNull<T>(T value, T empty)
        where T : class, IContentRecord<T> => value.SameContent(empty) ? null : value;
}
