using Praetor.Agent.Local;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Proxies;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>Makes the definition of a service's sidecar proxy.</summary>
internal static class Sidecars
{
    private const string IdSuffix = "-sidecar-proxy";
    private const string LoopbackAddress = "127.0.0.1";
    private static readonly GoDuration CheckInterval = GoDuration.FromSeconds(10);

    /// <summary>The ID of a service's sidecar.</summary>
    public static string GetId(string serviceId) => serviceId + IdSuffix;

    /// <summary>
    /// The port of the existing sidecar, otherwise the first free one. It is 0 if the definition has a port, and null if the range
    /// is used up.
    /// </summary>
    public static int? ChoosePort(ServiceDefinition owner, LocalView view, RegistrationSettings settings)
    {
        var id = GetId(owner.ID.Length > 0 ? owner.ID : owner.Name);
        if (view.Service(id) is { Service.EffectivePort: > 0 } present)
        {
            return present.Service.EffectivePort;
        }

        if (owner.Connect?.SidecarService is { } sidecar && ServiceDefinitions.GetPort(sidecar) > 0)
        {
            return 0;
        }

        var taken = view
            .LiveServices.Select(static entry => entry.Service.EffectivePort)
            .Append(ServiceDefinitions.GetPort(owner))
            .ToHashSet();
        for (var port = settings.SidecarPortMin; port <= settings.SidecarPortMax; port++)
        {
            if (port > 0 && !taken.Contains(port))
            {
                return port;
            }
        }

        return null;
    }

    /// <summary>The complete definition of the sidecar, with defaults from its service.</summary>
    /// <param name="owner">The service.</param>
    /// <param name="sidecar">The service's <c>Connect.SidecarService</c>.</param>
    /// <param name="port">The port, unless the definition has one.</param>
    /// <param name="isIPv6Node">Whether the agent advertises an IPv6 address. This affects only the default check.</param>
    public static ServiceDefinition BuildDefinition(
        ServiceDefinition owner,
        ServiceDefinition sidecar,
        int port,
        bool isIPv6Node = false
    )
    {
        var ownerId = owner.ID.Length > 0 ? owner.ID : owner.Name;
        var proxy = AddLocalService(sidecar.Proxy ?? ConnectProxyConfig.Empty, owner);
        var ownPort = ServiceDefinitions.GetPort(sidecar);

        // The mesh balances by the weights of the sidecars.
        var weights = sidecar.Weights ?? owner.Weights;
        var definition = sidecar with
        {
            Kind = ServiceKinds.ConnectProxy,
            ID = GetId(ownerId),
            Name = sidecar.Name.Length > 0 ? sidecar.Name : owner.Name + IdSuffix,
            Port = ownPort > 0 || sidecar.SocketPath.Length > 0 ? ownPort : port,
            Address = sidecar.Address.Length > 0 || sidecar.SocketPath.Length > 0 ? sidecar.Address : owner.Address,
            Tags = sidecar.Tags is { Count: > 0 } ? sidecar.Tags : owner.Tags ?? sidecar.Tags,
            Meta = sidecar.Meta is { Count: > 0 } ? sidecar.Meta : owner.Meta ?? sidecar.Meta,
            Token = sidecar.Token.Length > 0 ? sidecar.Token : owner.Token,
            Weights = weights is { Passing: < 1 } ? weights with { Passing = 1 } : weights,
            Locality = sidecar.Locality ?? owner.Locality,
            Proxy = proxy with
            {
                DestinationServiceName =
                    proxy.DestinationServiceName.Length > 0 ? proxy.DestinationServiceName : owner.Name,
                DestinationServiceID = proxy.DestinationServiceID.Length > 0 ? proxy.DestinationServiceID : ownerId,
            },
        };
        return ServiceDefinitions.GetChecks(sidecar).Count > 0
            ? definition
            : definition with
            {
                Checks = DefaultChecks(definition, ownerId, isIPv6Node),
            };
    }

    /// <summary>Completes the socket, or the address and port, to which the proxy forwards inbound calls.</summary>
    private static ConnectProxyConfig AddLocalService(ConnectProxyConfig proxy, ServiceDefinition owner) =>
        proxy switch
        {
            { LocalServiceSocketPath.Length: > 0 } => proxy,
            { LocalServiceAddress: "", LocalServicePort: <= 0 } when owner.SocketPath.Length > 0 => proxy with
            {
                LocalServiceSocketPath = owner.SocketPath,
            },
            _ => proxy with
            {
                LocalServiceAddress =
                    proxy.LocalServiceAddress.Length > 0 ? proxy.LocalServiceAddress : LoopbackAddress,
                LocalServicePort =
                    proxy.LocalServicePort > 0 ? proxy.LocalServicePort : ServiceDefinitions.GetPort(owner),
            },
        };

    /// <summary>Checks whether the proxy listens, and the health of its service.</summary>
    private static CheckType[] DefaultChecks(ServiceDefinition sidecar, string ownerId, bool isIPv6Node)
    {
        var alias = new CheckType { Name = $"Connect Sidecar Aliasing {ownerId}", AliasService = ownerId };
        return sidecar.Port == 0
            ? [alias]
            :
            [
                new CheckType
                {
                    Name = "Connect Sidecar Listening",
                    Tcp = HostPort.Join(ChooseCheckHost(sidecar, isIPv6Node), sidecar.Port),
                    Interval = CheckInterval,
                },
                alias,
            ];
    }

    /// <summary>
    /// Other proxies reach a sidecar without an address at the node's address. The check uses the same address family,
    /// or it would pass for a listener that no other proxy can reach.
    /// </summary>
    private static string ChooseCheckHost(ServiceDefinition sidecar, bool isIPv6Node) =>
        sidecar switch
        {
            { Address.Length: > 0 } => sidecar.Address,
            { Proxy.LocalServiceAddress: not ("" or LoopbackAddress) and var local } => local,
            _ => isIPv6Node ? "::1" : LoopbackAddress,
        };
}
