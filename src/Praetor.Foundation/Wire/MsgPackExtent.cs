using System.Buffers;
using System.Buffers.Binary;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Wire;

/// <summary>
/// Finds the end of a msgpack value that may still be arriving, because msgpack streams have no framing. Each call
/// resumes where the previous call stopped, so a sender cannot add work by sending one byte at a time.
/// </summary>
public struct MsgPackExtent()
{
    /// <summary>The first bytes of maps, and nil.</summary>
    public static readonly SearchValues<byte> RecordCodes = SearchValues.Create([
        .. Enumerable.Range(0x80, 16).Select(static it => (byte)it),
        0xde,
        0xdf,
        0xc0,
    ]);

    private long _at;

    // The number of pending values, which replaces recursion. Each takes at least one byte, which gives a lower bound
    // for the length.
    private long _left = 1;
    private long _values;
    private long _records;

    /// <summary>The estimated decoded size of the bytes scanned so far.</summary>
    public readonly DecodedSize Decoded => new(_values, _records);

    /// <summary>
    /// Returns the value's length if the value is complete. Otherwise returns a lower bound that exceeds the available
    /// bytes. If the result exceeds <paramref name="bytesMax"/>, the caller must reject the value and must not call
    /// again.
    /// </summary>
    /// <param name="bytes">
    /// All bytes from the start of the value, including those of earlier calls. They may extend past the value.
    /// </param>
    /// <param name="bytesMax">The longest value that the caller accepts.</param>
    /// <exception cref="WireFormatException">The bytes are not valid msgpack.</exception>
    public long Measure(ReadOnlySpan<byte> bytes, int bytesMax)
    {
        while (_left > 0 && _at + _left <= bytesMax)
        {
            if (_at >= bytes.Length)
            {
                return _at + _left;
            }

            var code = bytes[(int)_at];
            if (code is >= 0xa0 and <= 0xbf)
            {
                // Three quarters of all values are short strings, including all keys.
                _at += 1 + (code & 0x1f);
                _left--;
                _values++;
                continue;
            }

            var header = 1 + CountSizeBytes(code);
            if (_at + header > bytes.Length)
            {
                return _at + header;
            }

            var (length, values) = MeasureContent(code, bytes.Slice((int)_at + 1, header - 1));
            _at += header + length;
            _left += values - 1;
            _records += RecordCodes.Contains(code) ? 1 : 0;
            _values++;
        }

        return _at + _left;
    }

    private static int CountSizeBytes(byte code) =>
        code switch
        {
            0xc4 or 0xd9 => 1,
            0xc5 or 0xda or 0xdc or 0xde => 2,
            0xc6 or 0xdb or 0xdd or 0xdf => 4,
            _ => 0,
        };

    /// <summary>How many bytes and how many values follow a header.</summary>
    private static (long Bytes, long Values) MeasureContent(byte code, ReadOnlySpan<byte> size) =>
        code switch
        {
            <= 0x7f or >= 0xe0 or 0xc0 or 0xc2 or 0xc3 => (0, 0),
            <= 0x8f => (0, 2 * (code & 0x0f)),
            <= 0x9f => (0, code & 0x0f),
            0xcc or 0xd0 => (1, 0),
            0xcd or 0xd1 => (2, 0),
            0xce or 0xd2 or 0xca => (4, 0),
            0xcf or 0xd3 or 0xcb => (8, 0),
            0xc4 or 0xd9 => (size[0], 0),
            0xc5 or 0xda => (BinaryPrimitives.ReadUInt16BigEndian(size), 0),
            0xc6 or 0xdb => (BinaryPrimitives.ReadUInt32BigEndian(size), 0),
            0xdc => (0, BinaryPrimitives.ReadUInt16BigEndian(size)),
            0xdd => (0, BinaryPrimitives.ReadUInt32BigEndian(size)),
            0xde => (0, 2L * BinaryPrimitives.ReadUInt16BigEndian(size)),
            0xdf => (0, 2L * BinaryPrimitives.ReadUInt32BigEndian(size)),
            _ => throw new WireFormatException(0, $"unknown code 0x{code:x2}"),
        };
}
