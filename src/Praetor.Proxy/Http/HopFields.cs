using System.Text;
using Microsoft.Extensions.Primitives;

namespace Praetor.Proxy.Http;

/// <summary>
/// The fields that are meant for one connection only (RFC 9110, section 7.6.1), and what it takes to learn their names
/// from Kestrel.
/// </summary>
internal static class HopFields
{
    private static readonly Encoding Connection = new EditingEncoding(WithNamesKept);

    // Kestrel would take `+5`, which others refuse or read as 0.
    private static readonly Encoding Length = new EditingEncoding(static text =>
        text.AsSpan().ContainsAnyExceptInRange('0', '9') ? "-" : text
    );

    /// <summary>
    /// The fields that the value of <c>Connection</c> names. It cannot remove those that frame or route the message.
    /// </summary>
    public static IEnumerable<string> NamedBy(StringValues connection) =>
        connection.Count == 0
            ? []
            : TokensOf(connection.ToString())
                .Where(static it => it is not ("upgrade" or "host" or "content-length" or "transfer-encoding" or "te"));

    /// <summary>
    /// How Kestrel reads the value of a request's field: each byte is one character, so that any value arrives as it
    /// was sent.
    /// </summary>
    public static Encoding EncodingOf(string name) =>
        name.Equals("Connection", StringComparison.OrdinalIgnoreCase) ? Connection
        : name.Equals("Content-Length", StringComparison.OrdinalIgnoreCase) ? Length
        : Encoding.Latin1;

    private static string[] TokensOf(string list) =>
        list.ToLowerInvariant().Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>
    /// If the value has exactly one of <c>close</c>, <c>upgrade</c> and <c>keep-alive</c>, Kestrel replaces it by that
    /// word, and the other names are lost. In HTTP/1.1 <c>keep-alive</c> means nothing, so it is added or left out to
    /// make that two or none.
    /// </summary>
    private static string WithNamesKept(string value) =>
        !value.Contains(',', StringComparison.Ordinal) ? value
        : TokensOf(value) is var tokens && tokens.Any(static it => it is "close" or "upgrade") ? $"{value},keep-alive"
        : string.Join(',', tokens.Where(static it => it != "keep-alive"));

    /// <summary>
    /// Latin-1 with an edit. It is the only place at which Kestrel shows a value before it acts on it.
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
