using System.Net;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Templates;

namespace Praetor.Configuration.Build;

/// <summary>
/// The selector <c>flags</c> of address templates, as observed with Consul 1.7.3: an address matches if its interface
/// has all the flags that describe interfaces, or if it has any of those that describe addresses. <c>loopback</c> and
/// <c>multicast</c> describe both.
/// </summary>
internal static class AddressFlags
{
    /// <param name="flags">In lower case.</param>
    /// <exception cref="TemplateException">A flag is unknown.</exception>
    public static Func<InterfaceAddress, bool> Matcher(string[] flags)
    {
        if (Array.Find(flags, static flag => MatchInterface(flag) is null && MatchAddress(flag) is null) is { } unknown)
        {
            throw new TemplateException($"unknown interface flag {GoQuote.Quote(unknown)}");
        }

        // In Consul, "down" matches every interface. It only cancels an earlier "up".
        var down = Array.LastIndexOf(flags, "down");
        var ofInterface = flags
            .Where((flag, at) => flag != "up" || at > down)
            .Select(MatchInterface)
            .OfType<Func<InterfaceAddress, bool>>()
            .ToList();
        var ofAddress = flags.Select(MatchAddress).OfType<Func<IPAddress, bool>>().ToList();
        return one =>
            (ofInterface.Count > 0 && ofInterface.TrueForAll(has => has(one)))
            || ofAddress.Exists(has => has(one.Address));
    }

    private static Func<InterfaceAddress, bool>? MatchInterface(string flag) =>
        flag switch
        {
            "up" => static one => one.IsUp,
            "down" => static _ => true,
            "loopback" => static one => one.IsLoopback,
            "broadcast" => static one => one.CanBroadcast,
            "multicast" => static one => one.CanMulticast,
            "point-to-point" => static one => one.IsPointToPoint,
            _ => null,
        };

    private static Func<IPAddress, bool>? MatchAddress(string flag) =>
        flag switch
        {
            "loopback" => AddressClasses.IsLoopback,
            "multicast" => AddressClasses.IsMulticast,
            "forwardable" => AddressBlocks.IsForwardable,
            "global unicast" => IsGlobalUnicast,
            "link-local unicast" => AddressClasses.IsLinkLocal,
            "link-local multicast" => static address =>
                address.GetAddressBytes() is [224, 0, 0, _] || MulticastScope(address) == 2,
            "interface-local multicast" => static address => MulticastScope(address) == 1,
            "unspecified" => AddressClasses.IsUnspecified,
            _ => null,
        };

    private static bool IsGlobalUnicast(IPAddress address) =>
        !(address.IsLoopback() || address.IsLinkLocal() || address.IsMulticast() || address.IsUnspecified());

    // RFC 4291, section 2.7.
    private static int? MulticastScope(IPAddress address) =>
        address.IsIPv6Multicast ? address.GetAddressBytes()[1] & 0x0f : null;
}
