using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace Praetor.Proxy.Http;

/// <summary>
/// Handles hop-by-hop headers (RFC 9110, section 7.6.1), with the workarounds that are needed to get their names from
/// Kestrel.
/// </summary>
internal static class HopFields
{
    private static readonly Encoding Connection = new EditingEncoding(WithNamesKept);

    // Kestrel would accept `+5`, which other servers reject or read as 0.
    private static readonly Encoding Length = new EditingEncoding(static text =>
        text.AsSpan().ContainsAnyExceptInRange('0', '9') ? "-" : text
    );

    // On a Unix socket, gRPC for Python and C++ sends the socket's escaped path as the host, and gRPC for Java sends
    // the plain path. Kestrel rejects both. gRPC for Go sends `localhost`.
    private static readonly Encoding Authority = new EditingEncoding(static text =>
        (text.StartsWith('/') || text.Contains("%2F", StringComparison.OrdinalIgnoreCase))
        && !text.Contains(':', StringComparison.Ordinal)
            ? "localhost"
            : text
    );

    /// <summary>The headers that apply to one connection even if <c>Connection</c> does not name them.</summary>
    public static IReadOnlyList<string> Standard { get; } =
    ["Connection", "Keep-Alive", "Proxy-Connection", "TE", "Transfer-Encoding", "Upgrade"];

    /// <summary>Whether a header with a comma-separated list has a token, which must be given in lower case.</summary>
    public static bool Lists(StringValues header, string token) =>
        header.Count > 0 && SplitTokens(header.ToString()).Contains(token);

    /// <summary>Removes all hop-by-hop headers from a response.</summary>
    public static void RemoveAll(IHeaderDictionary headers)
    {
        foreach (var name in NamedBy(headers.Connection))
        {
            headers.Remove(name);
        }

        for (var at = 0; at < Standard.Count; at++)
        {
            headers.Remove(Standard[at]);
        }
    }

    /// <summary>The headers that <c>Connection</c> names, except those that frame or route the message.</summary>
    public static IEnumerable<string> NamedBy(StringValues connection) =>
        connection.Count == 0
            ? []
            : SplitTokens(connection.ToString())
                .Where(static it => it is not ("upgrade" or "host" or "content-length" or "transfer-encoding" or "te"));

    /// <summary>
    /// The encoding with which Kestrel decodes a request header. Each byte becomes one character, so that no byte is
    /// lost.
    /// </summary>
    public static Encoding ChooseEncoding(string name)
    {
        if (name.Equals("Connection", StringComparison.OrdinalIgnoreCase))
        {
            return Connection;
        }

        if (name.Equals("Content-Length", StringComparison.OrdinalIgnoreCase))
        {
            return Length;
        }

        return name == ":authority" ? Authority : Encoding.Latin1;
    }

    private static string[] SplitTokens(string list) =>
        list.ToLowerInvariant().Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>
    /// If <c>Connection</c> has exactly one of <c>close</c>, <c>upgrade</c> and <c>keep-alive</c>, Kestrel drops all
    /// other tokens. To prevent that, this method adds or removes <c>keep-alive</c>, which has no effect in HTTP/1.1.
    /// </summary>
    private static string WithNamesKept(string value) =>
        !value.Contains(',', StringComparison.Ordinal) ? value
        : SplitTokens(value) is var tokens && tokens.Any(static it => it is "close" or "upgrade")
            ? $"{value},keep-alive"
        : string.Join(',', tokens.Where(static it => it != "keep-alive"));

    /// <summary>
    /// Decodes Latin-1 and edits the result. This is Kestrel's only hook that sees a header value before Kestrel acts
    /// on it.
    /// </summary>
    private sealed class EditingEncoding(Func<string, string> edit) : Encoding
    {
        public override int GetCharCount(byte[] bytes, int index, int count) =>
            edit(Latin1.GetString(bytes, index, count)).Length;

        public override int GetChars(byte[] bytes, int byteIndex, int byteCount, char[] chars, int charIndex)
        {
            var text = edit(Latin1.GetString(bytes, byteIndex, byteCount));
            text.CopyTo(chars.AsSpan(charIndex));
            return text.Length;
        }

        public override int GetMaxCharCount(int byteCount) => byteCount + ",keep-alive".Length;

        public override int GetMaxByteCount(int charCount) => charCount;

        public override int GetByteCount(char[] chars, int index, int count) => count;

        public override int GetBytes(char[] chars, int charIndex, int charCount, byte[] bytes, int byteIndex) =>
            Latin1.GetBytes(chars, charIndex, charCount, bytes, byteIndex);
    }
}
