using System.Buffers;
using System.Runtime.InteropServices;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Encoded;

/// <summary>
/// Copies msgpack values and sorts their maps by key. Go writes maps in random order. Without sorting, two servers that
/// restored different servers' snapshots would hold different bytes for equal records.
/// </summary>
internal static class CanonicalMsgPack
{
    /// <summary>Copies the reader's next value.</summary>
    /// <param name="reader">Reads the source. It bounds how deep values may nest.</param>
    /// <param name="source">All bytes that the reader was given.</param>
    /// <param name="output">Receives the value.</param>
    public static void Copy(ref MsgPackReader reader, ReadOnlySpan<byte> source, ArrayBufferWriter<byte> output)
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

    /// <summary>
    /// Whether a map at any depth of the next value has a duplicate string key. <see cref="Copy"/> must have written
    /// the value.
    /// </summary>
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

    /// <summary>
    /// Most maps are in order already, so the pairs are copied as they come, and moved only if they must be.
    /// </summary>
    private static void CopyMap(ref MsgPackReader reader, ReadOnlySpan<byte> source, ArrayBufferWriter<byte> output)
    {
        var pairs = new Pair[reader.EnterMap()];
        new MsgPackWriter(output).WriteMapHeader(pairs.Length);
        var (start, isInOrder) = (output.WrittenCount, true);
        for (var at = 0; at < pairs.Length; at++)
        {
            pairs[at] = CopyPair(ref reader, source, output);
            isInOrder = isInOrder && (at == 0 || pairs[at - 1].CompareTo(pairs[at], output.WrittenSpan) <= 0);
        }

        reader.Leave();
        if (!isInOrder)
        {
            Sort(pairs, MemoryMarshal.AsMemory(output.WrittenMemory), start);
        }
    }

    private static Pair CopyPair(ref MsgPackReader reader, ReadOnlySpan<byte> source, ArrayBufferWriter<byte> output)
    {
        var start = output.WrittenCount;
        var key = reader;
        Copy(ref reader, source, output);
        var keyEnd = output.WrittenCount;
        Copy(ref reader, source, output);

        // A string sorts by its bytes without the header, which holds its length. Some maps of Consul have structs as
        // keys.
        var orderStart = key.NextKind == MsgPackKind.Raw ? keyEnd - key.ReadRaw().Length : start;
        return new Pair(orderStart..keyEnd, start..output.WrittenCount);
    }

    /// <summary>Sorts the pairs that take up the output from <paramref name="start"/> on.</summary>
    private static void Sort(Pair[] pairs, Memory<byte> output, int start)
    {
        Array.Sort(pairs, (left, right) => left.CompareTo(right, output.Span));
        using var sorted = MemoryPool<byte>.Shared.Rent(output.Length - start);
        var length = 0;
        foreach (var pair in pairs)
        {
            var encoded = output[pair.Encoded];
            encoded.CopyTo(sorted.Memory[length..]);
            length += encoded.Length;
        }

        sorted.Memory[..length].CopyTo(output[start..]);
    }

    /// <summary>The output ranges of a key/value pair and of the bytes by which it sorts.</summary>
    private readonly record struct Pair(Range Order, Range Encoded)
    {
        /// <summary>
        /// Duplicate keys need an order too: otherwise the same record could have different bytes on two servers.
        /// </summary>
        public int CompareTo(Pair other, ReadOnlySpan<byte> output) =>
            output[Order].SequenceCompareTo(output[other.Order]) is var order && order != 0
                ? order
                : output[Encoded].SequenceCompareTo(output[other.Encoded]);
    }
}
