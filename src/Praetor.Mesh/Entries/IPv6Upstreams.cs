using System.Net;
using Praetor.Foundation.Network;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Entries;

/// <summary>Decides which upstreams without an address also listen on <c>::1</c> on an IPv6 node. Pure.</summary>
public static class IPv6Upstreams
{
    /// <summary>
    /// Whether the registration leaves a port of <c>::1</c> free. If an upstream took the application's port, the
    /// callers of the service would reach that upstream with the service's identity.
    /// </summary>
    public static bool IsPortFree(ConnectProxyConfig proxy, int port)
    {
        var isOfApplication =
            IsIPv6Loopback(proxy.LocalServiceAddress)
            && (proxy.LocalServicePort == port || (proxy.Expose.Paths ?? []).Any(it => it.LocalPathPort == port));
        return !isOfApplication
            && !(proxy.Upstreams ?? []).Any(it => it.LocalBindPort == port && IsIPv6Loopback(it.LocalBindAddress));
    }

    private static bool IsIPv6Loopback(string text) =>
        IPText.TryParse(text, out var address)
        && (address.Equals(IPAddress.IPv6Loopback) || address.Equals(IPAddress.IPv6Any));
}
