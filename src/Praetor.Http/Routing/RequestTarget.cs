using System.Text;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;

namespace Praetor.Http.Routing;

/// <summary>
/// The path of a request, decoded byte by byte. A server framework's decoded path would not do: keys of the KV store
/// are bytes, and Consul treats <c>%2F</c> like <c>/</c> everywhere and cleans paths as Go's ServeMux does.
/// </summary>
internal readonly struct RequestTarget
{
    private RequestTarget(ByteString path, string query)
    {
        Path = path;
        Query = query;
    }

    /// <summary>The decoded path, beginning with a slash.</summary>
    public ByteString Path { get; }

    /// <summary>What follows the question mark, as sent.</summary>
    public string Query { get; }

    /// <summary>Parses a request target. Returns false if it is not a path, or has an invalid percent escape.</summary>
    public static bool TryParse(string rawTarget, out RequestTarget target)
    {
        target = default;
        rawTarget = WithoutAuthority(rawTarget);
        var queryStart = rawTarget.IndexOf('?', StringComparison.Ordinal);
        var rawPath = queryStart < 0 ? rawTarget.AsSpan() : rawTarget.AsSpan(0, queryStart);
        if (
            rawPath.IsEmpty
            || rawPath[0] != '/'
            || rawTarget.Contains('\x7f', StringComparison.Ordinal)
            || rawTarget.AsSpan().ContainsAnyInRange('\0', '\x1f')
        )
        {
            return false;
        }

        if (!TryDecode(rawPath, out var path))
        {
            return false;
        }

        target = new RequestTarget(path, queryStart < 0 ? "" : rawTarget[(queryStart + 1)..]);
        return true;
    }

    /// <summary>Whether every character of the path can be printed, in the sense of Go's unicode.IsPrint.</summary>
    public bool IsPrintable()
    {
        var rest = Path.Span;
        while (rest.IndexOfAnyExceptInRange((byte)' ', (byte)'~') is >= 0 and var at)
        {
            // Invalid UTF-8 decodes to U+FFFD, which is printable.
            Rune.DecodeFromUtf8(rest[at..], out var rune, out var consumed);
            if (!GoUnicode.IsPrintable(rune))
            {
                return false;
            }

            rest = rest[(at + consumed)..];
        }

        return true;
    }

    /// <summary>A proxy sends the whole URL (RFC 9112, section 3.2.2): only its path and query count here.</summary>
    private static string WithoutAuthority(string rawTarget)
    {
        if (
            !rawTarget.StartsWith("http://", StringComparison.OrdinalIgnoreCase)
            && !rawTarget.StartsWith("https://", StringComparison.OrdinalIgnoreCase)
        )
        {
            return rawTarget;
        }

        var end = rawTarget.IndexOfAny(['/', '?'], rawTarget.IndexOf("//", StringComparison.Ordinal) + 2);
        var rest = end < 0 ? "" : rawTarget[end..];
        return rest.StartsWith('/') ? rest : $"/{rest}";
    }

    private static bool TryDecode(ReadOnlySpan<char> raw, out ByteString path)
    {
        path = default;
        var decoded = new byte[Encoding.UTF8.GetByteCount(raw)];
        var length = 0;
        while (!raw.IsEmpty)
        {
            if (raw[0] != '%')
            {
                var plain = raw.IndexOf('%') is var next && next < 0 ? raw : raw[..next];
                length += Encoding.UTF8.GetBytes(plain, decoded.AsSpan(length));
                raw = raw[plain.Length..];
                continue;
            }

            if (raw.Length < 3 || !char.IsAsciiHexDigit(raw[1]) || !char.IsAsciiHexDigit(raw[2]))
            {
                return false;
            }

            decoded[length++] = (byte)(HexValue(raw[1]) << 4 | HexValue(raw[2]));
            raw = raw[3..];
        }

        path = ByteString.Adopt(length == decoded.Length ? decoded : decoded[..length]);
        return true;
    }

    private static int HexValue(char digit) => digit <= '9' ? digit - '0' : (digit | 0x20) - 'a' + 10;
}
