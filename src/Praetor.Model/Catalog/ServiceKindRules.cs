using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Model.Proxies;

namespace Praetor.Model.Catalog;

/// <summary>
/// Validates proxies, gateways and mesh services, with Consul's error texts. The agent and the servers apply the same
/// rules.
/// </summary>
public static class ServiceKindRules
{
    private const string Wildcard = "*";

    /// <summary>
    /// Returns a service's validation errors, up to the limit of <see cref="MultiError.First"/>. The list is empty if
    /// the service is valid.
    /// </summary>
    /// <param name="service">The service. If it contains a sidecar definition, that is validated too.</param>
    public static IReadOnlyList<string> ListFaults(NodeService service) =>
        MultiError.First(
            KindFaults(service)
                .Concat(SidecarFaults(service))
                .Concat(NamedPorts.Validate(service.Port, service.Ports) is { } ports ? [ports] : [])
                .Concat(
                    service.Locality is { Region.Length: 0, Zone.Length: > 0 }
                        ? ["zone cannot be set without region"]
                        : []
                )
        );

    private static IEnumerable<string> KindFaults(NodeService service) =>
        service.Kind switch
        {
            ServiceKinds.ConnectProxy => ProxyFaults(service),
            ServiceKinds.MeshGateway
            or ServiceKinds.TerminatingGateway
            or ServiceKinds.IngressGateway
            or ServiceKinds.ApiGateway => GatewayFaults(service),
            _ => NativeFaults(service),
        };

    private static IEnumerable<string> NativeFaults(NodeService service)
    {
        if (service is { Connect.Native: true, EffectivePort: 0, SocketPath.Length: 0 })
        {
            yield return "Port or SocketPath must be set for a Connect native service.";
        }
    }

    private static IEnumerable<string> ProxyFaults(NodeService service)
    {
        if (service is { EffectivePort: 0, SocketPath.Length: 0 })
        {
            yield return "Port or SocketPath must be set for a connect-proxy";
        }

        if (service.Proxy.DestinationServiceName.Trim().Length == 0)
        {
            yield return "Proxy.DestinationServiceName must be non-empty for Connect proxy services";
        }
        else if (service.Proxy.DestinationServiceName == Wildcard)
        {
            yield return "Proxy.DestinationServiceName must not be a wildcard for Connect proxy services";
        }

        if (service.Connect.Native)
        {
            yield return "A Proxy cannot also be Connect Native, only typical services";
        }

        foreach (var fault in UpstreamFaults(service.Proxy.Upstreams ?? []).Concat(ExposeFaults(service.Proxy.Expose)))
        {
            yield return fault;
        }
    }

    private static IEnumerable<string> UpstreamFaults(IReadOnlyList<Upstream> upstreams)
    {
        var names = new HashSet<(string, string, string, string, string, string)>();
        var listeners = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var upstream in upstreams)
        {
            if (Validate(upstream) is { } fault)
            {
                yield return fault;
                continue;
            }

            var type = upstream.DestinationType.Length > 0 ? upstream.DestinationType : "service";
            var name = (
                type,
                upstream.DestinationName,
                upstream.DestinationNamespace,
                upstream.DestinationPartition,
                upstream.Datacenter,
                upstream.DestinationPeer
            );
            if (!names.Add(name))
            {
                yield return $"upstreams cannot contain duplicates of {type}:{upstream.DestinationName}";
            }

            if (!upstream.CentrallyConfigured && !listeners.TryAdd(FormatListener(upstream), upstream.DestinationName))
            {
                yield return "upstreams cannot contain duplicates by local bind address and port; "
                    + $"{GoQuote.Quote(listeners[FormatListener(upstream)])} and {GoQuote.Quote(upstream.DestinationName)} are specified twice";
            }
        }
    }

    private static string? Validate(Upstream upstream) =>
        upstream switch
        {
            { DestinationType: not ("" or "service" or "prepared_query") } =>
                $"unknown upstream destination type: {GoQuote.Quote(upstream.DestinationType)}",
            { DestinationName: "" } => "upstream destination name cannot be empty",
            { DestinationPort: not "" } =>
                "upstream DestinationPort is unsupported in Praetor. Remove it to reach the default port of the service",
            { CentrallyConfigured: true } => null,
            { DestinationName: Wildcard } => "upstream destination name cannot be a wildcard",
            { LocalBindPort: 0, LocalBindSocketPath: "" } =>
                "upstream local bind port or local socket path must be defined and nonzero",
            { LocalBindPort: not 0, LocalBindSocketPath: not "" } =>
                "upstream cannot have both a local bind port and a local socket path",
            _ => null,
        };

    /// <summary>Where the proxy listens for an upstream.</summary>
    private static string FormatListener(Upstream upstream) =>
        upstream.LocalBindSocketPath.Length > 0
            ? upstream.LocalBindSocketPath
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{(upstream.LocalBindAddress.Length > 0 ? upstream.LocalBindAddress : "127.0.0.1")}:{upstream.LocalBindPort}"
            );

    private static IEnumerable<string> ExposeFaults(ExposeConfig expose)
    {
        var listeners = new HashSet<int>();
        foreach (var path in expose.Paths ?? [])
        {
            if (path.Path.Length == 0)
            {
                yield return "expose: a path cannot be empty";
            }

            if (path.ListenerPort is <= 0 or > ushort.MaxValue)
            {
                yield return string.Create(
                    CultureInfo.InvariantCulture,
                    $"expose: invalid listener port: {path.ListenerPort}"
                );
            }
            else if (!listeners.Add(path.ListenerPort))
            {
                yield return "duplicate listener ports exposed";
            }

            if (NameCase.Lower(path.Protocol) is not ("" or "http" or "http2"))
            {
                yield return $"protocol '{path.Protocol}' not supported for path: {path.Path}, must be http or http2";
            }
        }
    }

    private static IEnumerable<string> GatewayFaults(NodeService service)
    {
        var kind = service.Kind;
        var proxy = service.Proxy;
        if (service.EffectivePort == 0 && kind is not (ServiceKinds.IngressGateway or ServiceKinds.ApiGateway))
        {
            yield return $"Port must be non-zero for a {kind}";
        }

        if (service.Connect.SidecarService is not null)
        {
            yield return $"A {kind} cannot have a sidecar service defined";
        }

        (bool IsSet, string Name)[] forbidden =
        [
            (proxy.DestinationServiceName.Length > 0, "DestinationServiceName"),
            (proxy.DestinationServiceID.Length > 0, "DestinationServiceID"),
            (proxy.LocalServiceAddress.Length > 0, "LocalServiceAddress"),
            (proxy.LocalServicePort != 0, "LocalServicePort"),
            (proxy.LocalServiceSocketPath.Length > 0, "LocalServiceSocketPath"),
            (proxy.Upstreams is { Count: > 0 }, "Upstreams"),
        ];
        foreach (var (_, name) in forbidden.Where(static field => field.IsSet))
        {
            yield return $"The Proxy.{name} configuration is invalid for a {kind}";
        }
    }

    private static IEnumerable<string> SidecarFaults(NodeService service)
    {
        if (service.Connect.SidecarService is { ID.Length: > 0 })
        {
            yield return "A SidecarService cannot specify an ID as this is managed by the agent";
        }

        if (service.Connect.SidecarService is { Connect.SidecarService: not null })
        {
            yield return "A SidecarService cannot have a nested SidecarService";
        }
    }
}
