using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using Praetor.Foundation.Network;

namespace Praetor.Configuration.Build;

/// <summary>
/// The stage <c>math</c> of an address template: changes every address of the list, as
/// https://pkg.go.dev/github.com/hashicorp/go-sockaddr/template describes.
/// </summary>
internal static class AddressMath
{
    /// <summary>The changed addresses; null when there is no such operation or its value is wrong.</summary>
    public static IReadOnlyList<InterfaceAddress>? Apply(
        IReadOnlyList<InterfaceAddress> all,
        string operation,
        string value
    )
    {
        var isSigned = value is ['+' or '-', ..];
        if (!long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
        {
            return null;
        }

        return operation switch
        {
            "address" when isSigned => [.. all.Select(one => Shift(one, number))],
            "network" when isSigned => [.. all.Select(one => InNetwork(one, number))],
            "mask" when !isSigned && all.All(one => number <= CountBits(one.Address)) =>
            [
                .. all.Select(one => Mask(one, (int)number)),
            ],
            _ => null,
        };
    }

    /// <summary>The first address of a network.</summary>
    public static IPAddress GetFirstAddress(IPAddress address, int prefixLength) =>
        ToAddress(Number(address) & ~HostMask(address, prefixLength), address);

    /// <summary>The last address of a network, which is the broadcast address in IPv4.</summary>
    public static IPAddress GetLastAddress(IPAddress address, int prefixLength) =>
        ToAddress(Number(address) | HostMask(address, prefixLength), address);

    /// <summary>Only an IPv4 network with more than two addresses reserves its first and its last address.</summary>
    public static (IPAddress First, IPAddress Last) FindUsable(InterfaceAddress one)
    {
        var reserved = one.Address.IsIPv4() && one.PrefixLength < 31 ? 1 : 0;
        return (InNetwork(one, reserved).Address, InNetwork(one, -1 - reserved).Address);
    }

    /// <summary>
    /// Adds an offset to the address. The result may leave the network, and wraps around at the end of the address
    /// space.
    /// </summary>
    private static InterfaceAddress Shift(InterfaceAddress one, long offset) =>
        one with
        {
            Address = ToAddress(
                (Number(one.Address) + (UInt128)(Int128)offset) & HostMask(one.Address, 0),
                one.Address
            ),
        };

    /// <summary>
    /// Counts from the first address of the network. A negative offset counts from the end, so -1 is the last address.
    /// </summary>
    private static InterfaceAddress InNetwork(InterfaceAddress one, long offset)
    {
        var hosts = HostMask(one.Address, one.PrefixLength);
        var network = Number(one.Address) & ~hosts;
        return one with { Address = ToAddress(network | ((UInt128)(Int128)offset & hosts), one.Address) };
    }

    private static InterfaceAddress Mask(InterfaceAddress one, int prefixLength) =>
        one with
        {
            Address = GetFirstAddress(one.Address, prefixLength),
            PrefixLength = Math.Min(one.PrefixLength, prefixLength),
        };

    private static int CountBits(IPAddress address) => address.IsIPv4() ? 32 : 128;

    /// <summary>The bits of an address that name a host within a network.</summary>
    private static UInt128 HostMask(IPAddress address, int prefixLength)
    {
        var hostBits = CountBits(address) - prefixLength;
        // The shift count is taken modulo 128, so 128 needs a special case.
        return hostBits == 128 ? UInt128.MaxValue : (UInt128.One << hostBits) - 1;
    }

    private static UInt128 Number(IPAddress address) =>
        address.IsIPv4()
            ? BinaryPrimitives.ReadUInt32BigEndian(address.GetAddressBytes())
            : BinaryPrimitives.ReadUInt128BigEndian(address.GetAddressBytes());

    /// <summary>Converts a number to an address in the same family as <c>like</c>.</summary>
    private static IPAddress ToAddress(UInt128 number, IPAddress like)
    {
        var bytes = new byte[16];
        BinaryPrimitives.WriteUInt128BigEndian(bytes, number);
        return new IPAddress(like.IsIPv4() ? bytes.AsSpan(12) : bytes);
    }
}
