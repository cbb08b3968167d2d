using System.Buffers;
using Praetor.Foundation.Wire;

namespace Praetor.Gossip.Wire;

/// <summary>
/// The compression layer. A compressed message holds an algorithm ID, which is always LZW, and the compressed bytes.
/// </summary>
internal sealed class Compression
{
    private const int Lzw = 0;

    private readonly LzwEncoder _encoder = new();
    private readonly ArrayBufferWriter<byte> _compressed = new();

    public byte[] Compress(ReadOnlySpan<byte> message)
    {
        _compressed.ResetWrittenCount();
        _encoder.Encode(message, _compressed);
        var output = new ArrayBufferWriter<byte>(_compressed.WrittenCount + 24);
        output.Write([(byte)MessageKind.Compress]);
        var writer = new MsgPackWriter(output);
        writer.WriteMapHeader(2);
        writer.WriteString("Algo");
        writer.WriteInt64(Lzw);
        writer.WriteString("Buf");
        writer.WriteRaw(_compressed.WrittenSpan);
        return output.WrittenSpan.ToArray();
    }

    /// <summary>Returns the decompressed content of a compressed message.</summary>
    /// <param name="body">The bytes after the type byte.</param>
    /// <param name="bytesMax">The largest decompressed size.</param>
    /// <exception cref="GossipFormatException">
    /// The bytes are malformed, or decompress to more than the limit.
    /// </exception>
    public static byte[] Decompress(ReadOnlySpan<byte> body, int bytesMax)
    {
        long algorithm = Lzw;
        ReadOnlySpan<byte> compressed = default;
        try
        {
            var reader = new MsgPackReader(body);
            for (var left = reader.EnterMap(); left > 0; left--)
            {
                switch (reader.ReadString())
                {
                    case "Algo":
                        algorithm = reader.ReadInt64();
                        break;
                    case "Buf":
                        compressed = reader.ReadRaw();
                        break;
                    default:
                        reader.Skip();
                        break;
                }
            }
        }
        catch (WireFormatException malformed)
        {
            throw new GossipFormatException(GossipFault.Malformed, malformed.Message);
        }

        return algorithm == Lzw
            ? LzwDecoder.Decode(compressed, bytesMax)
            : throw new GossipFormatException(GossipFault.Malformed, $"compression algorithm {algorithm}");
    }
}
