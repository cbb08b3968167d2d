using System.Buffers.Binary;
using System.IO.Hashing;
using Praetor.Foundation;
using Praetor.Foundation.Ids;
using Praetor.Gossip.Encryption;

namespace Praetor.Gossip.Wire;

/// <summary>
/// The layers around a packet's messages, outermost first: label, encryption, checksum, compression, compound. Each
/// layer is accepted at most once and only in this order, as memberlist sends them. This rules out endlessly nested
/// compression.
/// </summary>
/// <remarks>Keeps buffers between calls: one caller at a time.</remarks>
internal sealed class PacketCodec(LayerOptions options, IEntropy entropy)
{
    private const int ChecksumBytes = 5;

    private readonly Compression _compression = new();

    /// <summary>The maximum number of bytes that the label and encryption add to a packet.</summary>
    public int Overhead =>
        Label.ComputeOverhead(options.Label)
        + (
            options is { Keyring: not null, VerifiesOutgoing: true }
                ? GossipCipher.ComputeOverhead(options.EncryptionVersion)
                : 0
        );

    /// <summary>Joins messages into one packet, and wraps it in the configured layers.</summary>
    /// <param name="messages">One to 255 encoded messages.</param>
    /// <param name="withChecksum">Whether the receiver is known to understand checksums: protocol 5 or newer.</param>
    public byte[] Seal(IReadOnlyList<ReadOnlyMemory<byte>> messages, bool withChecksum)
    {
        Invariant.Check(messages.Count is > 0 and <= GossipLimits.CompoundPartsMax, "a packet has 1 to 255 messages");
        var body = Compound.Join(messages);
        if (options.IsCompressing && _compression.Compress(body) is var compressed && compressed.Length < body.Length)
        {
            body = compressed;
        }

        return withChecksum ? Enclose(WithChecksum(body)) : Enclose(body);
    }

    /// <summary>Removes the layers of a packet, and decodes the messages in it.</summary>
    /// <exception cref="GossipFormatException">The message is malformed or too large.</exception>
    public IReadOnlyList<SwimMessage> Open(ReadOnlySpan<byte> packet)
    {
        var rest = Label.Strip(packet, options.Label);
        return options.Keyring is null ? OpenPlain(rest) : OpenPlain(Decrypt(rest, options.Keyring));
    }

    private ReadOnlySpan<byte> Decrypt(ReadOnlySpan<byte> packet, Keyring ring)
    {
        foreach (var key in ring.Keys)
        {
            if (GossipCipher.TryOpen(key, packet, options.Label) is { } plain)
            {
                return plain;
            }
        }

        return options.VerifiesIncoming
            ? throw new GossipFormatException(GossipFault.Key, GossipFormatException.NoKey)
            : packet;
    }

    private static List<SwimMessage> OpenPlain(ReadOnlySpan<byte> packet)
    {
        if (ReadKind(packet) == MessageKind.Checksum)
        {
            packet = VerifyChecksum(packet);
        }

        if (ReadKind(packet) == MessageKind.Compress)
        {
            packet = Compression.Decompress(packet[1..], GossipLimits.PacketInflatedMax);
        }

        return ReadKind(packet) == MessageKind.Compound ? Compound.Read(packet) : [SwimMessageCodec.Decode(packet)];
    }

    private static MessageKind? ReadKind(ReadOnlySpan<byte> packet) => packet.IsEmpty ? null : (MessageKind)packet[0];

    private static ReadOnlySpan<byte> VerifyChecksum(ReadOnlySpan<byte> packet)
    {
        if (packet.Length < ChecksumBytes)
        {
            throw new GossipFormatException(GossipFault.Malformed, "a truncated checksum");
        }

        var rest = packet[ChecksumBytes..];
        return BinaryPrimitives.ReadUInt32BigEndian(packet[1..]) == Crc32.HashToUInt32(rest)
            ? rest
            : throw new GossipFormatException(GossipFault.Checksum, "a checksum mismatch");
    }

    private static byte[] WithChecksum(ReadOnlySpan<byte> body)
    {
        var packet = new byte[ChecksumBytes + body.Length];
        packet[0] = (byte)MessageKind.Checksum;
        BinaryPrimitives.WriteUInt32BigEndian(packet.AsSpan(1), Crc32.HashToUInt32(body));
        body.CopyTo(packet.AsSpan(ChecksumBytes));
        return packet;
    }

    private byte[] Enclose(byte[] body)
    {
        var labelBytes = Label.ComputeOverhead(options.Label);
        if (options.Keyring is not { } ring || !options.VerifiesOutgoing)
        {
            if (labelBytes == 0)
            {
                return body;
            }

            var labelled = new byte[labelBytes + body.Length];
            body.CopyTo(Label.Write(options.Label, labelled));
            return labelled;
        }

        var packet = new byte[labelBytes + GossipCipher.SealedLength(options.EncryptionVersion, body.Length)];
        Span<byte> nonce = stackalloc byte[GossipCipher.NonceBytes];
        entropy.Fill(nonce);
        var rest = Label.Write(options.Label, packet);
        GossipCipher.Seal(options.EncryptionVersion, ring.Primary, nonce, body, options.Label, rest);
        return packet;
    }
}
