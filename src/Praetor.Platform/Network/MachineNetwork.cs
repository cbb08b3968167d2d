using System.Net;
using System.Net.NetworkInformation;
using Praetor.Foundation.Network;

namespace Praetor.Platform.Network;

/// <summary>Provides the real host's name, interfaces and addresses.</summary>
public sealed class MachineNetwork : IHostNetwork
{
    private const string RouteTable = "/proc/net/route";
    private const string DefaultDestination = "00000000";

    /// <inheritdoc/>
    public string HostName => Dns.GetHostName();

    /// <inheritdoc/>
    public IReadOnlyList<InterfaceAddress> Addresses()
    {
        var routed = InterfacesWithDefaultRoute();
        var flagsOf = InterfaceFlags.Read();
        var addresses = new List<InterfaceAddress>();
        foreach (var found in NetworkInterface.GetAllNetworkInterfaces())
        {
            var properties = found.GetIPProperties();
            foreach (var address in properties.UnicastAddresses)
            {
                addresses.Add(
                    new InterfaceAddress(
                        found.Name,
                        IndexOf(found, properties),
                        WithoutScope(address.Address),
                        address.PrefixLength,
                        // Linux does not know the state of virtual interfaces; those that have an address are in use.
                        found.OperationalStatus
                            is OperationalStatus.Up
                                or OperationalStatus.Unknown,
                        found.NetworkInterfaceType == NetworkInterfaceType.Loopback,
                        routed?.Contains(found.Name) ?? properties.GatewayAddresses.Count > 0
                    )
                    {
                        CanBroadcast = (flagsOf(found) & InterfaceFlags.Broadcast) != 0,
                        CanMulticast = found.SupportsMulticast,
                        IsPointToPoint = (flagsOf(found) & InterfaceFlags.PointToPoint) != 0,
                    }
                );
            }
        }

        return addresses;
    }

    // For a protocol that the interface lacks, the framework throws or returns null, depending on the system.
    private static int IndexOf(NetworkInterface found, IPInterfaceProperties properties) =>
        found.Supports(NetworkInterfaceComponent.IPv4)
            ? properties.GetIPv4Properties().Index
            : properties.GetIPv6Properties().Index;

    private static IPAddress WithoutScope(IPAddress address) =>
        address.IsIPv6LinkLocal ? new IPAddress(address.GetAddressBytes()) : address;

    /// <summary>
    /// Reads Linux's routing table, because .NET reports the gateways of all routes. Returns null on other systems.
    /// </summary>
    private static HashSet<string>? InterfacesWithDefaultRoute() =>
        !File.Exists(RouteTable)
            ? null
            :
            [
                .. File.ReadLines(RouteTable)
                    .Select(line => line.Split('\t'))
                    .Where(fields => fields.Length > 2 && fields[1] == DefaultDestination)
                    .Select(fields => fields[0]),
            ];
}
