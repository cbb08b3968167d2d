using System.Net;
using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;

namespace Praetor.Gossip.Wire;

/// <summary>The address of a node, for packets and streams.</summary>
public readonly record struct GossipAddress(IPAddress Address, ushort Port)
{
    /// <inheritdoc/>
    public override string ToString() => new IPEndPoint(Address, Port).ToString();

    /// <summary>Converts an endpoint, such as the source of a packet.</summary>
    public static GossipAddress FromEndPoint(IPEndPoint address) => new(address.Address, (ushort)address.Port);

    /// <summary>Reads an IP address of 4 or 16 bytes. Returns null for nil or an empty value.</summary>
    /// <exception cref="GossipFormatException">The value has any other length.</exception>
    internal static IPAddress? ReadAddress(ref MsgPackReader reader)
    {
        var bytes = reader.ReadRaw();
        return bytes.Length switch
        {
            0 => null,
            4 or 16 => new IPAddress(bytes),
            _ => throw new GossipFormatException(GossipFault.Malformed, $"an address of {bytes.Length} bytes"),
        };
    }

    /// <summary>Reads a port number, which msgpack holds as an integer of any width.</summary>
    /// <exception cref="GossipFormatException">The number exceeds 65,535.</exception>
    internal static ushort ReadPort(ref MsgPackReader reader)
    {
        var port = reader.ReadUInt32();
        return port <= ushort.MaxValue
            ? (ushort)port
            : throw new GossipFormatException(GossipFault.Malformed, $"port {port}");
    }

    /// <summary>Writes the address's bytes, or nil.</summary>
    internal static void WriteAddress(ref MsgPackWriter writer, IPAddress? address)
    {
        if (address is null)
        {
            writer.WriteNil();
            return;
        }

        Span<byte> bytes = stackalloc byte[16];
        address.TryWriteBytes(bytes, out var length);
        writer.WriteRaw(bytes[..length]);
    }

    public IPEndPoint ToEndPoint() => new(Address, Port);

    /// <summary>
    /// Converts an IPv4-mapped IPv6 address to IPv4, because Go sends some IPv4 addresses as 16 bytes.
    /// </summary>
    public GossipAddress Plain() => this with { Address = Address.Unmap() };
}
