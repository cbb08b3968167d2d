using System.Globalization;
using System.Text;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Functions;

/// <summary>
/// The functions <c>html</c>, <c>js</c> and <c>urlquery</c>. .NET's encoders escape other characters, and in other
/// forms.
/// </summary>
internal static class Escapes
{
    public static string Html(string text) =>
        new StringBuilder(text)
            .Replace("&", "&amp;")
            .Replace("<", "&lt;")
            .Replace(">", "&gt;")
            .Replace("\"", "&#34;")
            .Replace("'", "&#39;")
            .Replace('\0', '\uFFFD')
            .ToString();

    public static string JavaScript(string text)
    {
        var escaped = new StringBuilder();
        var at = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            _ = rune.Value switch
            {
                '\\' or '\'' or '"' => escaped.Append('\\').Append(text[at]),
                not ('<' or '>' or '&' or '=') when rune.Value == 0x7f || GoUnicode.IsPrintable(rune) => escaped.Append(
                    text,
                    at,
                    rune.Utf16SequenceLength
                ),
                _ => escaped.Append(CultureInfo.InvariantCulture, $"\\u{rune.Value:X4}"),
            };
            at += rune.Utf16SequenceLength;
        }

        return escaped.ToString();
    }

    public static string UrlQuery(string text) => Percent(text, alsoPlain: " ").Replace(' ', '+');

    /// <summary>
    /// Encodes each byte as <c>%XX</c>, except for the unreserved characters of RFC 3986 and the characters in
    /// <paramref name="alsoPlain"/>.
    /// </summary>
    public static string Percent(string text, string alsoPlain) => UrlText.Escape(GoString.ToBytes(text), alsoPlain);
}
