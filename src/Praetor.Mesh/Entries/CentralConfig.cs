using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Merges the settings from config entries into the registration of a proxy or gateway. The registration's own settings
/// take precedence. An agent merges its services before it registers them, and a server merges for requests with
/// <c>merge-central-config</c>.
/// </summary>
public static class CentralConfig
{
    /// <summary>The mode in which a proxy intercepts all outbound traffic.</summary>
    public const string Transparent = "transparent";

    private const string MeshGateway = "mesh_gateway";
    private const string Protocol = "protocol";

    /// <summary>
    /// Whether config entries apply to this kind of service. They apply only to proxies and gateways.
    /// </summary>
    public static bool AppliesTo(string serviceKind) => serviceKind != ServiceKinds.Typical;

    /// <summary>Fills the unset fields of a registration from the central configuration.</summary>
    public static ConnectProxyConfig Merge(ConnectProxyConfig proxy, ServiceConfigResponse central)
    {
        var mode = proxy.Mode.Length > 0 ? proxy.Mode : central.Mode;
        return proxy with
        {
            Mode = mode,
            Config = Fill(proxy.Config, central.ProxyConfig),
            MeshGateway = proxy.MeshGateway.Mode.Length > 0 ? proxy.MeshGateway : central.MeshGateway,
            MutualTlsMode = proxy.MutualTlsMode.Length > 0 ? proxy.MutualTlsMode : central.MutualTlsMode,
            Expose = new ExposeConfig
            {
                Checks = proxy.Expose.Checks || central.Expose.Checks,
                Paths = proxy.Expose.Paths is { Count: > 0 } ? proxy.Expose.Paths : central.Expose.Paths,
            },
            TransparentProxy = new TransparentProxyConfig
            {
                DialedDirectly = proxy.TransparentProxy.DialedDirectly || central.TransparentProxy.DialedDirectly,
                OutboundListenerPort =
                    proxy.TransparentProxy.OutboundListenerPort != 0
                        ? proxy.TransparentProxy.OutboundListenerPort
                        : central.TransparentProxy.OutboundListenerPort,
            },
            AccessLogs = Merge(proxy.AccessLogs, central.AccessLogs),
            // As in Consul, the registration's own extensions are dropped.
            EnvoyExtensions = central.EnvoyExtensions?.Select(WithoutConstraints).ToArray(),
            Upstreams = MergeUpstreams(proxy.Upstreams ?? [], central.UpstreamConfigs ?? [], mode == Transparent)
                is { Count: > 0 } upstreams
                ? upstreams
                : proxy.Upstreams,
        };
    }

    private static AccessLogsConfig Merge(AccessLogsConfig logs, AccessLogsConfig central) =>
        new()
        {
            Enabled = logs.Enabled || central.Enabled,
            DisableListenerLogs = logs.DisableListenerLogs || central.DisableListenerLogs,
            Type = logs.Type.Length > 0 ? logs.Type : central.Type,
            Path = logs.Path.Length > 0 ? logs.Path : central.Path,
            JsonFormat = logs.JsonFormat.Length > 0 ? logs.JsonFormat : central.JsonFormat,
            TextFormat = logs.TextFormat.Length > 0 ? logs.TextFormat : central.TextFormat,
        };

    private static EnvoyExtension WithoutConstraints(EnvoyExtension extension) =>
        extension with
        {
            ConsulVersion = "",
            EnvoyVersion = "",
        };

    private static List<Upstream> MergeUpstreams(
        IReadOnlyList<Upstream> registered,
        IReadOnlyList<UpstreamSettings> central,
        bool isTransparent
    )
    {
        var byName = central.ToLookup(static it => it.Upstream);
        var merged = registered
            .Select(upstream =>
                ServiceConfigRequest.IsService(upstream)
                && byName[ServiceConfigRequest.ToName(upstream)].FirstOrDefault() is { } settings
                    ? Merge(upstream, settings)
                    : upstream
            )
            .ToList();
        if (isTransparent)
        {
            // A transparent proxy reaches services that its registration does not name.
            var known = registered
                .Where(ServiceConfigRequest.IsService)
                .Select(ServiceConfigRequest.ToName)
                .ToHashSet();
            merged.AddRange(central.Where(it => !known.Contains(it.Upstream)).Select(Synthetic));
        }

        return merged;
    }

    private static Upstream Merge(Upstream upstream, UpstreamSettings central)
    {
        var config = new SortedList<string, object?>(StringComparer.Ordinal);
        foreach (var (name, value) in Fill(upstream.Config, central.Config) ?? config)
        {
            // The mesh gateway mode has its own field.
            if (name != MeshGateway)
            {
                config.Add(name, value);
            }
        }

        // The peer says which protocol its service speaks; only the registration can overrule it.
        if (upstream.DestinationPeer.Length > 0 && IsEmpty(upstream.Config?.GetValueOrDefault(Protocol)))
        {
            config.Remove(Protocol);
        }

        return upstream with
        {
            Config = config,
            MeshGateway = upstream.MeshGateway.Mode.Length > 0 ? upstream.MeshGateway : ReadMeshGateway(central),
        };
    }

    private static Upstream Synthetic(UpstreamSettings central) =>
        new()
        {
            DestinationName = central.Upstream.ServiceName.Name,
            DestinationNamespace = "default",
            DestinationPartition = "default",
            DestinationPeer = central.Upstream.Peer,
            Config = central.Config,
            MeshGateway = ReadMeshGateway(central),
            CentrallyConfigured = true,
        };

    private static MeshGatewayConfig ReadMeshGateway(UpstreamSettings central) =>
        central.Config?.GetValueOrDefault(MeshGateway) is IReadOnlyDictionary<string, object?> gateway
        && gateway.GetValueOrDefault("Mode") is string mode
            ? new MeshGatewayConfig { Mode = mode }
            : MeshGatewayConfig.Empty;

    /// <summary>
    /// Uses the central settings wherever the registration's value is missing or empty. Nested maps are merged
    /// recursively.
    /// </summary>
    private static IReadOnlyDictionary<string, object?>? Fill(
        IReadOnlyDictionary<string, object?>? registered,
        IReadOnlyDictionary<string, object?>? central
    )
    {
        if (central is not { Count: > 0 })
        {
            return registered;
        }

        var filled = new SortedList<string, object?>(StringComparer.Ordinal);
        foreach (var (name, value) in registered ?? filled)
        {
            filled.Add(name, value);
        }

        foreach (var (name, value) in central)
        {
            var present = filled.GetValueOrDefault(name);
            if (IsEmpty(present))
            {
                filled[name] = value;
            }
            else if (
                present is IReadOnlyDictionary<string, object?> inner
                && value is IReadOnlyDictionary<string, object?> other
            )
            {
                filled[name] = Fill(inner, other);
            }
        }

        return filled;
    }

    private static bool IsEmpty(object? value) =>
        value switch
        {
            null or "" or false or 0L or 0UL or 0 or 0d => true,
            IReadOnlyDictionary<string, object?> map => map.Count == 0,
            IReadOnlyList<object?> list => list.Count == 0,
            _ => false,
        };
}
