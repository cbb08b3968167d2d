using System.Buffers;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Encoded;

/// <summary>
/// Copies msgpack values with their maps in the order of their keys. Go writes a map in an order that differs each time; two servers
/// that restored snapshots of different servers would otherwise hold different bytes for equal records.
/// </summary>
internal static class CanonicalMsgPack
{
    /// <summary>Copies the value that the reader comes to next.</summary>
    /// <param name="reader">Reads the source. It bounds how deep values may nest.</param>
    /// <param name="source">All bytes that the reader was given.</param>
    /// <param name="output">Gets the value.</param>
    public static void Copy(ref MsgPackReader reader, ReadOnlySpan<byte> source, IBufferWriter<byte> output)
    {
        switch (reader.NextKind)
        {
            case MsgPackKind.Map:
                CopyMap(ref reader, source, output);
                break;
            case MsgPackKind.Array:
                var count = reader.EnterArray();
                new MsgPackWriter(output).WriteArrayHeader(count);
                for (; count > 0; count--)
                {
                    Copy(ref reader, source, output);
                }

                reader.Leave();
                break;
            default:
                var start = reader.Position;
                reader.Skip();
                output.Write(source[start..reader.Position]);
                break;
        }
    }

    /// <summary>Whether a map at any depth of the next value, which <see cref="Copy"/> has written, has a text twice as its key.</summary>
    public static bool HasRepeatedKey(ref MsgPackReader reader)
    {
        var kind = reader.NextKind;
        if (kind is not (MsgPackKind.Map or MsgPackKind.Array))
        {
            reader.Skip();
            return false;
        }

        ReadOnlySpan<byte> last = [];
        var count = kind == MsgPackKind.Map ? 2 * reader.EnterMap() : reader.EnterArray();
        for (var at = 0; at < count; at++)
        {
            if (kind == MsgPackKind.Map && at % 2 == 0 && reader.NextKind == MsgPackKind.Raw)
            {
                var key = reader.ReadRaw();
                if (!key.IsEmpty && key.SequenceEqual(last))
                {
                    return true;
                }

                last = key;
            }
            else if (HasRepeatedKey(ref reader))
            {
                return true;
            }
        }

        reader.Leave();
        return false;
    }

    private static void CopyMap(ref MsgPackReader reader, ReadOnlySpan<byte> source, IBufferWriter<byte> output)
    {
        var pairs = new Pair[reader.EnterMap()];
        for (var i = 0; i < pairs.Length; i++)
        {
            pairs[i] = ReadPair(ref reader, source);
        }

        reader.Leave();
        Array.Sort(pairs, Compare);
        new MsgPackWriter(output).WriteMapHeader(pairs.Length);
        foreach (var pair in pairs)
        {
            output.Write(pair.Encoded);
        }
    }

    /// <summary>Keys that are there twice need an order too: otherwise the same record could have different bytes on two servers.</summary>
    private static int Compare(Pair left, Pair right) =>
        left.Order.AsSpan().SequenceCompareTo(right.Order) is var order && order != 0
            ? order
            : left.Encoded.AsSpan().SequenceCompareTo(right.Encoded);

    private static Pair ReadPair(ref MsgPackReader reader, ReadOnlySpan<byte> source)
    {
        var pair = new ArrayBufferWriter<byte>(64);
        // A text sorts by its bytes without the header, which holds its length. Some maps of Consul have structs as keys.
        var ahead = reader;
        var text = ahead.NextKind == MsgPackKind.Raw ? ahead.ReadRaw().ToArray() : null;
        Copy(ref reader, source, pair);
        var order = text ?? pair.WrittenSpan.ToArray();
        Copy(ref reader, source, pair);
        return new Pair(order, pair.WrittenSpan.ToArray());
    }

    private readonly record struct Pair(byte[] Order, byte[] Encoded);
}
