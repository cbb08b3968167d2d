using System.Buffers;
using System.Text;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// The Huffman code of HTTP/2 headers (RFC 7541, appendix B). The code is canonical: the codes of one length are
/// consecutive numbers. Two short tables therefore describe it.
/// </summary>
internal static class HpackHuffman
{
    private const int CodeLengthMin = 5;

    // How many bytes have a code of 0, 1, 2 and more bits. The code for the end of a text is left out, because it is
    // not allowed in a header.
    // csharpier-ignore
    private static ReadOnlySpan<byte> CountByLength =>
    [
        0, 0, 0, 0, 0, 10, 26, 32, 6, 0, 5, 3, 2, 6, 2, 3, 0, 0, 0, 3, 8, 13, 26, 29, 12, 4, 15, 19, 29, 0, 3,
    ];

    // csharpier-ignore
    private static ReadOnlySpan<byte> BytesInOrderOfCode =>
    [
        48, 49, 50, 97, 99, 101, 105, 111, 115, 116, 32, 37, 45, 46, 47, 51, 52, 53, 54, 55, 56, 57, 61, 65, 95, 98,
        100, 102, 103, 104, 108, 109, 110, 112, 114, 117, 58, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 77, 78, 79,
        80, 81, 82, 83, 84, 85, 86, 87, 89, 106, 107, 113, 118, 119, 120, 121, 122, 38, 42, 44, 59, 88, 90, 33, 34, 40,
        41, 63, 39, 43, 124, 35, 62, 0, 36, 64, 91, 93, 126, 94, 125, 60, 96, 123, 92, 195, 208, 128, 130, 131, 162,
        184, 194, 224, 226, 153, 161, 167, 172, 176, 177, 179, 209, 216, 217, 227, 229, 230, 129, 132, 133, 134, 136,
        146, 154, 156, 160, 163, 164, 169, 170, 173, 178, 181, 185, 186, 187, 189, 190, 196, 198, 228, 232, 233, 1, 135,
        137, 138, 139, 140, 141, 143, 147, 149, 150, 151, 152, 155, 157, 158, 165, 166, 168, 174, 175, 180, 182, 183,
        188, 191, 197, 231, 239, 9, 142, 144, 145, 148, 159, 171, 206, 215, 225, 236, 237, 199, 207, 234, 235, 192, 193,
        200, 201, 202, 205, 210, 213, 218, 219, 238, 240, 242, 243, 255, 203, 204, 211, 212, 214, 221, 222, 223, 241,
        244, 245, 246, 247, 248, 250, 251, 252, 253, 254, 2, 3, 4, 5, 6, 7, 8, 11, 12, 14, 15, 16, 17, 18, 19, 20, 21,
        23, 24, 25, 26, 27, 28, 29, 30, 31, 127, 220, 249, 10, 13, 22,
    ];

    /// <summary>Returns a text in which each character stands for one byte.</summary>
    /// <exception cref="InvalidResponseException">The bytes are not a sequence of codes.</exception>
    public static string Decode(ReadOnlySpan<byte> encoded)
    {
        var text = ArrayPool<byte>.Shared.Rent(encoded.Length * 8 / CodeLengthMin);
        try
        {
            return Encoding.Latin1.GetString(text, 0, DecodeInto(encoded, text));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(text);
        }
    }

    private static int DecodeInto(ReadOnlySpan<byte> encoded, Span<byte> text)
    {
        // The bits that have been read of one code, the first code of that length, and the place of that first code.
        var (code, length, first, place) = (0, 0, 0, 0);
        var written = 0;
        foreach (var next in encoded)
        {
            for (var shift = 7; shift >= 0; shift--)
            {
                code = (code << 1) | ((next >> shift) & 1);
                var count = ++length < CountByLength.Length ? CountByLength[length] : throw Malformed();
                if (code - first < count)
                {
                    text[written++] = BytesInOrderOfCode[place + code - first];
                    (code, length, first, place) = (0, 0, 0, 0);
                    continue;
                }

                place += count;
                first = (first + count) << 1;
            }
        }

        // Section 5.2: up to seven bits with the value 1 fill the last byte.
        return length < 8 && code == (1 << length) - 1 ? written : throw Malformed();
    }

    private static InvalidResponseException Malformed() => new("a header has an invalid Huffman code");
}
