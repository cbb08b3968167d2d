using System.Buffers;
using System.Text;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>The headers or the trailers of a request, in the encoding of HTTP/2 (RFC 7541).</summary>
/// <remarks>
/// The block uses no dynamic table, so it is valid on every connection. One client's headers also cannot change the
/// length of another client's headers, which would reveal them (section 7.1).
/// </remarks>
internal sealed class HeaderBlock : IDisposable
{
    // A number has a first byte, and up to five bytes of seven bits.
    private const int NumberLengthMax = 6;

    private readonly ByteQueue _bytes = new(charge: null);

    public ReadOnlySpan<byte> Bytes => _bytes.Bytes;

    /// <summary>The size that SETTINGS_MAX_HEADER_LIST_SIZE limits, in bytes.</summary>
    public long ListSize { get; private set; }

    /// <param name="name">A token or a pseudo-header, in any case.</param>
    /// <param name="value">Each character stands for one byte.</param>
    public void Add(string name, string value)
    {
        ListSize += HpackDecoder.Measure(name, value);
        var index = HpackStaticTable.FindName(name);
        AppendNumber(index, prefixBits: 4);
        if (index == 0)
        {
            AppendNumber(name.Length, prefixBits: 7);
            if (Ascii.ToLower(name, _bytes.Extend(name.Length), out _) != OperationStatus.Done)
            {
                throw new FormatException("The name of a header is not ASCII.");
            }
        }

        AppendNumber(value.Length, prefixBits: 7);
        Encoding.Latin1.GetBytes(value, _bytes.Extend(value.Length));
    }

    public void Dispose() => _bytes.Clear();

    /// <summary>
    /// See section 5.1. All other bits of the first byte are 0, which means a literal that is not indexed.
    /// </summary>
    private void AppendNumber(int number, int prefixBits)
    {
        Span<byte> bytes = stackalloc byte[NumberLengthMax];
        var mask = (1 << prefixBits) - 1;
        var length = 0;
        if (number >= mask)
        {
            bytes[length++] = (byte)mask;
            for (number -= mask; number >= 0x80; number >>= 7)
            {
                bytes[length++] = (byte)(number | 0x80);
            }
        }

        bytes[length++] = (byte)number;
        _bytes.Append(bytes[..length]);
    }
}
