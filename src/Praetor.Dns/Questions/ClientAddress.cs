using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;

namespace Praetor.Dns.Questions;

/// <summary>
/// Finds the client's address in the EDNS client subnet option (RFC 7871), or else uses the packet's source.
/// </summary>
internal static class ClientAddress
{
    private const int HeadLength = 4;

    /// <summary>The address as text.</summary>
    /// <param name="subnet">The client subnet option; empty without one.</param>
    /// <param name="sender">The other end of the socket.</param>
    public static string Format(ReadOnlySpan<byte> subnet, SocketAddress sender) =>
        (FromSubnet(subnet) ?? FromSender(sender)).ToString();

    private static IPAddress? FromSubnet(ReadOnlySpan<byte> subnet)
    {
        var length =
            subnet.Length <= HeadLength
                ? 0
                : BinaryPrimitives.ReadUInt16BigEndian(subnet) switch
                {
                    1 => 4,
                    2 => 16,
                    _ => 0,
                };
        if (length == 0 || subnet.Length - HeadLength > length)
        {
            return null;
        }

        // The bytes behind the prefix are left out, and are zero.
        Span<byte> address = stackalloc byte[length];
        address.Clear();
        subnet[HeadLength..].CopyTo(address);
        return new IPAddress(address);
    }

    private static IPAddress FromSender(SocketAddress sender)
    {
        var any = sender.Family == AddressFamily.InterNetwork ? IPAddress.Any : IPAddress.IPv6Any;
        var address = ((IPEndPoint)new IPEndPoint(any, 0).Create(sender)).Address;
        return address.Unmap();
    }
}
