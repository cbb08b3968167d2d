using System.Net;

namespace Praetor.Foundation.Network;

/// <summary>
/// Provides the facts about the host's network that are needed to build a configuration. Tests replace it with a fake.
/// </summary>
public interface IHostNetwork
{
    /// <summary>The host name that the operating system reports.</summary>
    string HostName { get; }

    /// <summary>Every address of every interface, in the operating system's order.</summary>
    /// <exception cref="System.Net.NetworkInformation.NetworkInformationException">
    /// The operating system failed to list the interfaces.
    /// </exception>
    IReadOnlyList<InterfaceAddress> Addresses();
}

/// <summary>One address of one interface.</summary>
/// <param name="Interface">Name of the interface, for example <c>eth0</c>.</param>
/// <param name="Index">Number of the interface.</param>
/// <param name="Address">The address.</param>
/// <param name="PrefixLength">The length of the network prefix, in bits.</param>
/// <param name="IsUp">Whether the interface is up.</param>
/// <param name="IsLoopback">Whether the interface is a loopback.</param>
/// <param name="HasDefaultRoute">Whether the host's default route goes through the interface.</param>
public sealed record InterfaceAddress(
    string Interface,
    int Index,
    IPAddress Address,
    int PrefixLength,
    bool IsUp,
    bool IsLoopback,
    bool HasDefaultRoute
)
{
    /// <summary>Whether the interface has the flag BROADCAST.</summary>
    public bool CanBroadcast { get; init; }

    /// <summary>Whether the interface has the flag MULTICAST.</summary>
    public bool CanMulticast { get; init; }

    /// <summary>Whether the interface has the flag POINTOPOINT, as tunnels do.</summary>
    public bool IsPointToPoint { get; init; }
}
