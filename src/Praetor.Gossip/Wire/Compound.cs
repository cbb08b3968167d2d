using System.Buffers.Binary;

namespace Praetor.Gossip.Wire;

/// <summary>Several messages in one packet: their count, their lengths, then the messages.</summary>
internal static class Compound
{
    /// <summary>The bytes of the count and the kind.</summary>
    public const int HeaderBytes = 2;

    /// <summary>The bytes of a part's length.</summary>
    public const int PartBytes = 2;

    /// <summary>Combines 1 to 255 messages. A single message is returned without a compound header.</summary>
    public static byte[] Join(IReadOnlyList<ReadOnlyMemory<byte>> parts)
    {
        if (parts.Count == 1)
        {
            return parts[0].ToArray();
        }

        var at = HeaderBytes + PartBytes * parts.Count;
        var packet = new byte[at + parts.Sum(part => part.Length)];
        packet[0] = (byte)MessageKind.Compound;
        packet[1] = (byte)parts.Count;
        for (var i = 0; i < parts.Count; i++)
        {
            BinaryPrimitives.WriteUInt16BigEndian(packet.AsSpan(HeaderBytes + PartBytes * i), (ushort)parts[i].Length);
            parts[i].Span.CopyTo(packet.AsSpan(at));
            at += parts[i].Length;
        }

        return packet;
    }

    /// <summary>Decodes the messages that a compound message holds.</summary>
    /// <param name="packet">The compound message, including its type byte.</param>
    /// <exception cref="GossipFormatException">The compound message is truncated, or a part is invalid.</exception>
    public static List<SwimMessage> Read(ReadOnlySpan<byte> packet)
    {
        var at = packet.Length < HeaderBytes ? int.MaxValue : HeaderBytes + PartBytes * packet[1];
        if (at > packet.Length)
        {
            throw new GossipFormatException(GossipFault.Malformed, "a compound packet without its lengths");
        }

        var messages = new List<SwimMessage>(packet[1]);
        for (var i = 0; i < packet[1]; i++)
        {
            var length = BinaryPrimitives.ReadUInt16BigEndian(packet[(HeaderBytes + PartBytes * i)..]);
            if (length > packet.Length - at)
            {
                throw new GossipFormatException(GossipFault.Malformed, $"part {i} of a compound packet is truncated");
            }

            messages.Add(SwimMessageCodec.Decode(packet.Slice(at, length)));
            at += length;
        }

        return messages;
    }
}
