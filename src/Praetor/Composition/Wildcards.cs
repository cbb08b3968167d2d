using System.Net;
using System.Net.Sockets;

namespace Praetor.Composition;

/// <summary>
/// Makes a listener on <c>0.0.0.0</c> dual-stack, as Go does. If the host has IPv6, it binds <c>::</c>, which accepts
/// IPv4 too.
/// </summary>
internal static class Wildcards
{
    /// <summary>Returns the endpoint to bind for a configured address.</summary>
    public static IPEndPoint Widen(IPEndPoint address) =>
        address.Address.Equals(IPAddress.Any) && Socket.OSSupportsIPv6
            ? new IPEndPoint(IPAddress.IPv6Any, address.Port)
            : address;
}
