using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.ConfigEntries;

/// <summary>
/// Resolves the central configuration of a service's proxy. <c>service-defaults</c> override <c>proxy-defaults</c>. For
/// an upstream, each of these sources overrides the previous ones: the upstream's own config entry, the defaults for
/// all upstreams, the registration's mesh gateway mode, and the upstream's override.
/// </summary>
internal static class ServiceConfigResolution
{
    private const string Wildcard = "*";

    /// <summary>
    /// Null if the settings of the upstreams are longer than <see cref="SizeLimits.Proxies.CentralUpstreamBytes"/>.
    /// </summary>
    public static ServiceConfigResponse? Resolve(StateView view, WatchSet? watch, ServiceConfigRequest request)
    {
        var (index, global) = view.ConfigEntry(watch, ConfigEntryKinds.ProxyDefaults, ProxyDefaults.Global);
        var proxies = global?.As<ProxyDefaults>() ?? ProxyDefaults.Empty;
        var service = Defaults(view, watch, request.Name);
        var reply = Merge(proxies, service) with { Index = index };
        var isTransparent = (request.Mode.Length > 0 ? request.Mode : reply.Mode) == CentralConfig.Transparent;
        if (request.UpstreamServiceNames is not { Count: > 0 } && !isTransparent)
        {
            return reply;
        }

        // Decode each config entry only once, even if the request spells the service in different cases.
        var protocols = new Dictionary<string, string>(NameCase.Comparer);
        return
            Upstreams(request, reply, service.UpstreamConfig, ResolveProtocol) is { } upstreams
            && MergedBytes(request, upstreams) <= SizeLimits.Proxies.CentralUpstreamBytes
            ? reply with
            {
                UpstreamConfigs = upstreams.Count > 0 ? upstreams : null,
            }
            : null;

        string ResolveProtocol(string upstream)
        {
            if (!protocols.TryGetValue(upstream, out var protocol))
            {
                protocols[upstream] = protocol = Defaults(view, watch, upstream).Protocol;
            }

            return protocol.Length > 0 ? protocol : proxies.Protocol;
        }
    }

    /// <summary>
    /// The length of the settings once they are merged. A proxy may name one service as an upstream in many
    /// datacenters.
    /// </summary>
    public static long MergedBytes(ServiceConfigRequest request, IReadOnlyList<UpstreamSettings> upstreams)
    {
        var counts = (request.UpstreamServiceNames ?? []).CountBy(static it => it).ToDictionary();
        return upstreams.Sum(it => WireRecords.GetLength(it) * counts.GetValueOrDefault(it.Upstream, 1));
    }

    /// <summary>
    /// Returns the service's <c>service-defaults</c>, or empty defaults if that config entry is missing.
    /// </summary>
    public static ServiceDefaults Defaults(StateView view, WatchSet? watch, string service) =>
        view.ConfigEntry(watch, ConfigEntryKinds.ServiceDefaults, service).Value?.As<ServiceDefaults>()
        ?? ServiceDefaults.Empty;

    private static ServiceConfigResponse Merge(ProxyDefaults proxies, ServiceDefaults service) =>
        new()
        {
            ProxyConfig = ProxyConfig(proxies, service),
            MeshGateway = service.MeshGateway.Mode.Length > 0 ? service.MeshGateway : proxies.MeshGateway,
            Mode = service.Mode.Length > 0 ? service.Mode : proxies.Mode,
            MutualTlsMode = service.MutualTlsMode.Length > 0 ? service.MutualTlsMode : proxies.MutualTlsMode,
            Expose = proxies.Expose with
            {
                Checks = service.Expose.Checks || proxies.Expose.Checks,
                Paths = service.Expose.Paths is { Count: > 0 } ? service.Expose.Paths : proxies.Expose.Paths,
            },
            TransparentProxy = proxies.TransparentProxy with
            {
                DialedDirectly = service.TransparentProxy.DialedDirectly || proxies.TransparentProxy.DialedDirectly,
                OutboundListenerPort =
                    service.TransparentProxy.OutboundListenerPort != 0
                        ? service.TransparentProxy.OutboundListenerPort
                        : proxies.TransparentProxy.OutboundListenerPort,
            },
            AccessLogs = proxies.AccessLogs,
            EnvoyExtensions = proxies.EnvoyExtensions is { Count: > 0 } all
                ? [.. all, .. service.EnvoyExtensions ?? []]
                : service.EnvoyExtensions,
            Destination = service.Destination ?? DestinationConfig.Empty,
            Meta = service.Meta,
        };

    private static SortedList<string, object?>? ProxyConfig(ProxyDefaults proxies, ServiceDefaults service)
    {
        var config = new SortedList<string, object?>(StringComparer.Ordinal);
        foreach (var (name, value) in proxies.Config ?? config)
        {
            config.Add(name, value);
        }

        config.SetAny("protocol", service.Protocol);
        config.SetAny("balance_inbound_connections", service.BalanceInboundConnections);
        config.SetPositive("max_inbound_connections", service.MaxInboundConnections);
        config.SetPositive("local_connect_timeout_ms", service.LocalConnectTimeoutMs);
        config.SetPositive("local_request_timeout_ms", service.LocalRequestTimeoutMs);
        config.SetPositive("max_request_headers_kb", int.CreateSaturating(service.MaxRequestHeadersKB ?? 0));
        return config.Count == 0 ? null : config;
    }

    private static List<UpstreamSettings>? Upstreams(
        ServiceConfigRequest request,
        ServiceConfigResponse reply,
        UpstreamConfiguration? configured,
        Func<string, string> protocolOf
    )
    {
        var overrides = (configured?.Overrides ?? []).ToLookup(static it => new ServiceKey(it.Name, it.Peer));
        var names = (request.UpstreamServiceNames ?? [])
            .Select(static it => it.Key)
            .Concat(overrides.Select(static it => it.Key))
            .Prepend(ServiceKey.Local(Wildcard))
            .Distinct();
        var all = new List<UpstreamSettings>();
        var bytes = 0L;
        foreach (var name in ServiceKey.Sort(names))
        {
            var config = new SortedList<string, object?>(StringComparer.Ordinal);
            if (name.IsLocal && name.Name != Wildcard)
            {
                config.SetAny("protocol", protocolOf(name.Name));
            }

            config.SetMeshGateway(reply.MeshGateway);
            configured?.Defaults?.AddTo(config);
            config.SetMeshGateway(request.MeshGateway);
            overrides[name].FirstOrDefault()?.AddTo(config);
            if (config.Count > 0)
            {
                all.Add(new UpstreamSettings { Upstream = name.ToWire(), Config = config });
                bytes += WireRecords.Encode(all[^1]).Length;
            }

            if (bytes > SizeLimits.Proxies.CentralUpstreamBytes)
            {
                return null;
            }
        }

        return all;
    }
}
