using System.Buffers.Binary;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Tunnels;

/// <summary>
/// Frames the packets in a tunnel. Each packet is preceded by its length as a 4-byte big-endian integer.
/// </summary>
internal static class PacketFrames
{
    /// <summary>After this time without a packet either side closes the tunnel, as in Consul.</summary>
    public static readonly TimeSpan IdleMax = TimeSpan.FromMinutes(2);

    private const int LengthBytes = sizeof(uint);

    public static byte[] Encode(ReadOnlySpan<byte> packet)
    {
        var frame = new byte[LengthBytes + packet.Length];
        BinaryPrimitives.WriteInt32BigEndian(frame, packet.Length);
        packet.CopyTo(frame.AsSpan(LengthBytes));
        return frame;
    }

    /// <summary>The next packet; null if the sender has closed the tunnel.</summary>
    /// <exception cref="IOException">The tunnel broke, or the packet is larger than a datagram.</exception>
    public static async ValueTask<byte[]?> ReadAsync(Stream tunnel, CancellationToken cancellationToken)
    {
        var prefix = new byte[LengthBytes];
        if (!await TryFillAsync(tunnel, prefix, cancellationToken))
        {
            return null;
        }

        var length = BinaryPrimitives.ReadUInt32BigEndian(prefix);
        if (length > GossipLimits.PacketBytesMax)
        {
            throw new IOException($"gossip packet size {length} exceeds the limit of {GossipLimits.PacketBytesMax}");
        }

        var packet = new byte[length];
        return await TryFillAsync(tunnel, packet, cancellationToken)
            ? packet
            : throw new IOException("the connection ended within a gossip packet");
    }

    /// <summary>
    /// Fills the buffer, or returns false if the tunnel closes first. The framework's own method would continue on the
    /// thread pool, which the simulator does not control.
    /// </summary>
    private static async ValueTask<bool> TryFillAsync(
        Stream tunnel,
        Memory<byte> rest,
        CancellationToken cancellationToken
    )
    {
        while (!rest.IsEmpty && await tunnel.ReadAsync(rest, cancellationToken) is > 0 and var count)
        {
            rest = rest[count..];
        }

        return rest.IsEmpty;
    }
}
