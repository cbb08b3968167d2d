using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using Praetor.Files;
using Praetor.Foundation.Network;

namespace Praetor.Platform.Network;

/// <summary>Provides the real host's name, interfaces and addresses.</summary>
public sealed class MachineNetwork : IHostNetwork
{
    private const string RouteTable = "/proc/net/route";
    private const string AnyAddress = "00000000";

    /// <inheritdoc/>
    public string HostName => Dns.GetHostName();

    /// <inheritdoc/>
    public IReadOnlyList<InterfaceAddress> Addresses()
    {
        // .NET reports the gateways of all routes, so Linux's routing table decides.
        var routed = File.Exists(RouteTable)
            ? FindDefaultInterface(HostFile.ReadSystemText(RouteTable).Split('\n'))
            : null;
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
                        GetInterfaceIndex(found, properties),
                        WithoutScope(address.Address),
                        address.PrefixLength,
                        // Linux does not know the state of virtual interfaces; those that have an address are in use.
                        found.OperationalStatus
                            is OperationalStatus.Up
                                or OperationalStatus.Unknown,
                        found.NetworkInterfaceType == NetworkInterfaceType.Loopback,
                        routed is null ? properties.GatewayAddresses.Count > 0 : routed == found.Name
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

    /// <summary>
    /// Returns the interface of the default route with the lowest metric, or an empty string if there is none. A VPN's
    /// route to 0.0.0.0/1 is no default route.
    /// </summary>
    /// <param name="routes">The lines of <c>/proc/net/route</c>.</param>
    internal static string FindDefaultInterface(IEnumerable<string> routes) =>
        routes
            .Select(static line => line.Split('\t'))
            .Where(static fields => fields is [_, AnyAddress, _, _, _, _, _, AnyAddress, ..])
            .MinBy(static fields => (uint)long.Parse(fields[6], CultureInfo.InvariantCulture))
            ?[0]
        ?? "";

    // For a protocol that the interface lacks, the framework throws or returns null, depending on the system.
    private static int GetInterfaceIndex(NetworkInterface found, IPInterfaceProperties properties) =>
        found.Supports(NetworkInterfaceComponent.IPv4)
            ? properties.GetIPv4Properties().Index
            : properties.GetIPv6Properties().Index;

    private static IPAddress WithoutScope(IPAddress address) =>
        address.IsIPv6LinkLocal ? new IPAddress(address.GetAddressBytes()) : address;
}
