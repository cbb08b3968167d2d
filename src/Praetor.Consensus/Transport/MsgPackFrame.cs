using System.Buffers.Binary;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Finds where msgpack values end: HashiCorp Raft sends them back to back, without a length before them. Only heads are
/// looked at, so the cost does not grow with the size of the data.
/// </summary>
internal static class MsgPackFrame
{
    /// <param name="bytes">What has arrived.</param>
    /// <param name="values">How many values make up the frame.</param>
    /// <param name="length">
    /// The frame's length if it is complete; else a lower bound of it, above the length of <paramref name="bytes"/>.
    /// </param>
    /// <returns>Whether the frame is complete.</returns>
    public static bool TryMeasure(ReadOnlySpan<byte> bytes, int values, out long length)
    {
        // Counted, not recursive: what nests deep costs no stack.
        var open = (long)values;
        length = 0;
        while (open > 0)
        {
            if (length >= bytes.Length)
            {
                length += open; // Each value takes at least one byte.
                return false;
            }

            var rest = bytes[(int)length..];
            var (head, size, children) = Head(rest);
            if (head > rest.Length)
            {
                length += head;
                return false;
            }

            length += head + size;
            open += children - 1;
        }

        return length <= bytes.Length;
    }

    /// <summary>The length of a value's head, of the data behind it, and how many values it contains.</summary>
    private static (int Head, long Size, long Children) Head(ReadOnlySpan<byte> rest) =>
        rest[0] switch
        {
            <= 0x7f or >= 0xe0 or 0xc0 or 0xc1 or 0xc2 or 0xc3 => (1, 0, 0),
            <= 0x8f and var map => (1, 0, 2 * (map & 0x0f)),
            <= 0x9f and var array => (1, 0, array & 0x0f),
            <= 0xbf and var raw => (1, raw & 0x1f, 0),
            0xc4 or 0xd9 => (2, Number(rest, 1), 0),
            0xc5 or 0xda => (3, Number(rest, 2), 0),
            0xc6 or 0xdb => (5, Number(rest, 4), 0),
            0xc7 => (3, Number(rest, 1), 0),
            0xc8 => (4, Number(rest, 2), 0),
            0xc9 => (6, Number(rest, 4), 0),
            0xcc or 0xd0 => (1, 1, 0),
            0xcd or 0xd1 => (1, 2, 0),
            0xce or 0xd2 or 0xca => (1, 4, 0),
            0xcf or 0xd3 or 0xcb => (1, 8, 0),
            >= 0xd4 and <= 0xd8 and var extension => (1, 1 + (1L << (extension - 0xd4)), 0),
            0xdc => (3, 0, Number(rest, 2)),
            0xdd => (5, 0, Number(rest, 4)),
            0xde => (3, 0, 2 * Number(rest, 2)),
            0xdf => (5, 0, 2 * Number(rest, 4)),
        };

    // Zero while it has not arrived: then the head is not complete, which the caller finds.
    private static long Number(ReadOnlySpan<byte> rest, int bytes) =>
        rest.Length <= bytes
            ? 0
            : bytes switch
            {
                1 => rest[1],
                2 => BinaryPrimitives.ReadUInt16BigEndian(rest[1..]),
                _ => BinaryPrimitives.ReadUInt32BigEndian(rest[1..]),
            };
}
