using System.Net;
using Praetor.Foundation.Network;

namespace Praetor.Configuration.Build;

/// <summary>
/// The blocks of addresses that RFCs reserve, by which the agent tells private addresses from public ones.
/// </summary>
internal static class AddressBlocks
{
    // RFC 6890, section 2.2: the blocks whose packets no router forwards.
    private static readonly IPNetwork[] Unforwardable = Networks(
        "0.0.0.0/8 127.0.0.0/8 169.254.0.0/16 192.0.0.0/24 192.0.2.0/24 198.51.100.0/24 203.0.113.0/24 240.0.0.0/4 "
            + "::/127 2001:10::/28 2001:db8::/32 fe80::/10"
    );

    private static readonly IPNetwork[] PrivateV4 = Networks("10.0.0.0/8 172.16.0.0/12 192.168.0.0/16");
    private static readonly IPNetwork[] PrivateV6 = Networks("fc00::/7");
    private static readonly IPNetwork[] Shared = Networks("100.64.0.0/10");

    // RFC 6890, section 2.2: all blocks with a special purpose.
    private static readonly IPNetwork[] Special =
    [
        .. Unforwardable,
        .. PrivateV4,
        .. PrivateV6,
        .. Shared,
        .. Networks("192.88.99.0/24 198.18.0.0/15 64:ff9b::/96 100::/64 2001::/23 2002::/16"),
    ];

    private static readonly IPNetwork[] Private =
    [
        .. PrivateV4,
        .. PrivateV6,
        .. Shared,
        .. Networks("127.0.0.0/8 169.254.0.0/16 192.0.0.0/24 192.0.2.0/24 ::1/128 2001:db8::/32 fe80::/10 fec0::/10"),
    ];

    /// <summary>
    /// Whether the address counts as private when the agent chooses its advertise address, as observed with Consul 1.7.3.
    /// Consul's address templates have another definition: special and forwardable.
    /// </summary>
    public static bool IsPrivate(IPAddress address) => Private.Any(block => block.Contains(address));

    public static bool IsInRfc1918(IPAddress address) => PrivateV4.Any(block => block.Contains(address));

    public static bool IsForwardable(IPAddress address) => !Unforwardable.Any(block => block.Contains(address));

    public static bool IsSpecial(IPAddress address) => Special.Any(block => block.Contains(address));

    /// <summary>
    /// Returns the blocks of an RFC, or null for an unknown RFC. They match the observed behavior of Consul 1.7.3,
    /// except for 2001::/16 in RFC 6890.
    /// </summary>
    public static IPNetwork[]? FindByRfc(string number) =>
        number switch
        {
            "919" => Networks("255.255.255.255/32"),
            "1112" or "3171" => Networks("224.0.0.0/4"),
            "1122" => Networks("0.0.0.0/8 127.0.0.0/8"),
            "1918" => PrivateV4,
            "2544" => Networks("198.18.0.0/15"),
            "2765" => Networks("::ffff:0:0/96 ::ffff:0:0:0/96"),
            "2928" => Networks("2001::/16"),
            "3056" => Networks("2002::/16"),
            "3068" => Networks("192.88.99.0/24"),
            "3330" =>
            [
                .. PrivateV4,
                .. Networks(
                    "0.0.0.0/8 127.0.0.0/8 169.254.0.0/16 192.0.2.0/24 192.88.99.0/24 198.18.0.0/15 224.0.0.0/3"
                ),
            ],
            "3849" => Networks("2001:db8::/32"),
            "3927" => Networks("169.254.0.0/16"),
            "4038" => Networks("::ffff:0:0/96"),
            "4193" => PrivateV6,
            "4291" => Networks("::/96 ::ffff:0:0/96 fe80::/10 fec0::/10 ff00::/8"),
            "4380" => Networks("2001::/32"),
            "4773" => Networks("2001::/23"),
            "4843" => Networks("2001:10::/28"),
            "5180" => Networks("2001:200::/48"),
            "5735" => Networks("192.0.2.0/24 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24"),
            "5737" => Networks("192.0.2.0/24 198.51.100.0/24 203.0.113.0/24"),
            "6052" => Networks("64:ff9b::/96"),
            "6333" or "7335" => Networks("192.0.0.0/29"),
            "6598" => Shared,
            "6666" => Networks("100::/64"),
            "6890" => Special,
            _ => null,
        };

    private static IPNetwork[] Networks(string list) => [.. list.Split(' ').Select(IPText.ParseNetwork)];
}
