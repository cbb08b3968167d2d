using System.Net;

namespace Praetor.Foundation.Network;

/// <summary>
/// Classifies IP addresses. As in Go, an IPv4-mapped address such as <c>::ffff:127.0.0.2</c> is in the classes of its
/// IPv4 address. A listener on a wildcard address reports all its IPv4 clients in that form.
/// </summary>
public static class AddressClasses
{
#pragma warning disable RS0030 // These are the definitions that all other code uses. AddressFamily opens no socket.
    /// <summary>Whether the address has 32 bits. This is false for an IPv4-mapped address.</summary>
    public static bool IsIPv4(this IPAddress address) =>
        address.AddressFamily == System.Net.Sockets.AddressFamily.InterNetwork;

    /// <summary>Converts an IPv4-mapped address to IPv4, and returns any other address unchanged.</summary>
    public static IPAddress Unmap(this IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    public static bool IsLoopback(this IPAddress address) => IPAddress.IsLoopback(address.Unmap());
#pragma warning restore RS0030

    /// <inheritdoc cref="Unmap(IPAddress)"/>
    public static IPEndPoint Unmap(this IPEndPoint endPoint) =>
        endPoint.Address.IsIPv4MappedToIPv6 ? new(endPoint.Address.Unmap(), endPoint.Port) : endPoint;

    /// <summary>Whether this is the wildcard address <c>0.0.0.0</c> or <c>::</c>.</summary>
    public static bool IsUnspecified(this IPAddress address) =>
        address.Unmap().Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);

    public static bool IsLinkLocal(this IPAddress address) =>
        address.IsIPv6LinkLocal || address.Unmap().GetAddressBytes() is [169, 254, _, _];

    public static bool IsMulticast(this IPAddress address) =>
        address.IsIPv6Multicast || address.Unmap().GetAddressBytes() is [>= 224 and < 240, _, _, _];
}
