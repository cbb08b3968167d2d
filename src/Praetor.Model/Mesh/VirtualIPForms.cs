using System.Net;
using Praetor.Foundation.Network;

namespace Praetor.Model.Mesh;

/// <summary>
/// The IPv4 form and the IPv6 form of an automatic virtual IP, such as 240.0.0.1 and 2000::ffff:0:1. Both forms end in
/// the same 28 bits, which are the number that the servers have allocated.
/// </summary>
/// <remarks>
/// Praetor's servers store and send only the IPv4 form, because applying the Raft log must not depend on a server's own
/// address. An agent on an IPv6 node derives the other form. The IPv6 form can also come from Consul 1.22.
/// </remarks>
public sealed record VirtualIPForms(IPAddress IPv4, IPAddress IPv6)
{
    private static readonly IPNetwork IPv4Range = IPText.ParseNetwork("240.0.0.0/4");
    private static readonly IPNetwork IPv6Range = IPText.ParseNetwork("2000::ffff:0:0/100");

    /// <summary>Takes either form. Returns null for any other text, such as a manual virtual IP.</summary>
    public static VirtualIPForms? Parse(string text)
    {
        if (!IPText.TryParse(text, out var address) || !(address.IsIPv4() ? IPv4Range : IPv6Range).Contains(address))
        {
            return null;
        }

        var number = address.GetAddressBytes()[^4..];
        number[0] &= 0x0f;
        return new(Combine(IPv4Range, number), Combine(IPv6Range, number));
    }

    /// <summary>Returns the IPv6 form of an automatic virtual IP, and any other text unchanged.</summary>
    public static string ToIPv6(string text) => Parse(text)?.IPv6.ToString() ?? text;

    private static IPAddress Combine(IPNetwork range, byte[] number)
    {
        var bytes = range.BaseAddress.GetAddressBytes();
        for (var fromEnd = 1; fromEnd <= number.Length; fromEnd++)
        {
            bytes[^fromEnd] |= number[^fromEnd];
        }

        return new IPAddress(bytes);
    }
}
