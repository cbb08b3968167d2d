using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>Converts definitions to services, with Consul's defaults.</summary>
internal static class ServiceDefinitions
{
    /// <summary>The service that a definition describes.</summary>
    public static NodeService ToService(ServiceDefinition definition)
    {
        var service = new NodeService
        {
            Kind = definition.Kind,
            ID = definition.ID.Length > 0 ? definition.ID : definition.Name,
            Service = definition.Name,
            Tags = definition.Tags,
            Address = definition.Address,
            TaggedAddresses = AddFamilyTags(definition.TaggedAddresses, definition.Address, GetPort(definition)),
            Meta = definition.Meta,
            Port = definition.Port,
            Ports = definition.Ports,
            SocketPath = definition.SocketPath,
            Weights = definition.Weights ?? new Weights { Passing = 1, Warning = 1 },
            EnableTagOverride = definition.EnableTagOverride,
            Locality = definition.Locality,
            Proxy = NormalizeProxy(definition.Proxy),
            // A sidecar is registered as a service of its own; its definition is not part of this one.
            Connect = (definition.Connect ?? ServiceConnect.Empty) with
            {
                SidecarService = null,
            },
        };
        return NamedPorts.Normalize(service);
    }

    /// <summary>The definition's only port, or the default among its named ports.</summary>
    public static int GetPort(ServiceDefinition definition) => NamedPorts.GetPort(definition.Port, definition.Ports);

    /// <summary>
    /// The definition's <c>Check</c> and then its <c>Checks</c>: the order in which Consul numbers them.
    /// </summary>
    public static IReadOnlyList<CheckType> GetChecks(ServiceDefinition definition) =>
        [
            .. definition.Check is { } only && !IsEmpty(only) ? [only] : Array.Empty<CheckType>(),
            .. definition.Checks ?? [],
        ];

    /// <summary>The tagged addresses, with those for IPv4 or IPv6 added if the service has an IP address.</summary>
    public static IReadOnlyDictionary<string, ServiceAddress>? AddFamilyTags(
        IReadOnlyDictionary<string, ServiceAddress>? registered,
        string host,
        int port
    )
    {
        if (!IPText.TryParse(host, out var address))
        {
            return registered;
        }

        var family = address.Unmap().IsIPv4() ? "ipv4" : "ipv6";
        var own = new ServiceAddress { Address = host, Port = port };
        var tagged = new SortedList<string, ServiceAddress>(StringComparer.Ordinal)
        {
            ["lan_" + family] = own,
            ["wan_" + family] = own,
        };
        foreach (var (name, given) in registered ?? WireMap<ServiceAddress>.Empty)
        {
            tagged[name] = given;
        }

        return tagged;
    }

    private static ConnectProxyConfig NormalizeProxy(ConnectProxyConfig? proxy) =>
        proxy is null
            ? ConnectProxyConfig.Empty
            : proxy with
            {
                Upstreams = proxy.Upstreams is { } upstreams ? [.. upstreams.Select(NormalizeUpstream)] : null,
            };

    private static Upstream NormalizeUpstream(Upstream upstream) =>
        upstream.DestinationType.Length > 0 ? upstream : upstream with { DestinationType = "service" };

    /// <summary>
    /// Whether all members of a definition are missing or zero, so that there is no check. A false <c>H2PingUseTLS</c>
    /// is Go's zero value, which Consul cannot distinguish from a missing member.
    /// </summary>
    private static bool IsEmpty(CheckType type) =>
        (type.H2PingUseTls is false ? type with { H2PingUseTls = null } : type).SameContent(CheckType.Empty);
}
