using System.Globalization;
using System.Text;

namespace Praetor.Foundation.Text;

/// <summary>
/// Go's double-quoted string form (<c>%q</c>), which appears in many of Consul's error texts:
/// https://pkg.go.dev/strconv#Quote.
/// </summary>
public static class GoQuote
{
    // Far more than a person reads. Clients control most quoted texts, and one escape has up to ten characters.
    private const int ShownLengthMax = 4096;

    /// <summary>
    /// Quotes a text for an error or a log line, and escapes unprintable characters. A long text is truncated, and
    /// three dots follow the closing quote. Use <see cref="QuoteWhole"/> for output that a program parses.
    /// </summary>
    public static string Quote(string text) => Quote(text, '"', isAscii: false, ShownLengthMax);

    /// <summary>
    /// Quotes a key for an error or a log line. Invalid UTF-8 becomes U+FFFD. Truncated bytes are not decoded.
    /// </summary>
    public static string Quote(ReadOnlySpan<byte> key)
    {
        var quoted = Quote(Encoding.UTF8.GetString(key[..Math.Min(key.Length, ShownLengthMax)]));
        return key.Length > ShownLengthMax && quoted[^1] == '"' ? quoted + "..." : quoted;
    }

    /// <summary>The text in double quotes, however long it is.</summary>
    public static string QuoteWhole(string text) => Quote(text, '"', isAscii: false);

    /// <summary>The whole text in the given quotes.</summary>
    /// <param name="text">A <see cref="GoString"/>; a byte that is not UTF-8 is written as <c>\xff</c>.</param>
    /// <param name="quote">A double or a single quote.</param>
    /// <param name="isAscii">Whether every character above ASCII is escaped too.</param>
    public static string Quote(string text, char quote, bool isAscii) => Quote(text, quote, isAscii, int.MaxValue);

    private static string Quote(string text, char quote, bool isAscii, int lengthMax)
    {
        var quoted = new StringBuilder(Math.Min(text.Length, lengthMax) + 2).Append(quote);
        var at = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            if (quoted.Length > lengthMax)
            {
                return quoted.Append(quote).Append("...").ToString();
            }

            if (GoString.EscapedByte(text[at]) is { } escaped)
            {
                quoted.Append(CultureInfo.InvariantCulture, $"\\x{escaped:x2}");
            }
            else
            {
                Append(quoted, rune, quote, isAscii);
            }

            at += rune.Utf16SequenceLength;
        }

        return quoted.Append(quote).ToString();
    }

    private static void Append(StringBuilder quoted, Rune rune, char quote, bool isAscii)
    {
        switch (rune.Value)
        {
            case var value when value == quote || value == '\\':
                quoted.Append('\\').Append((char)value);
                break;
            case '\a':
                quoted.Append(@"\a");
                break;
            case '\b':
                quoted.Append(@"\b");
                break;
            case '\f':
                quoted.Append(@"\f");
                break;
            case '\n':
                quoted.Append(@"\n");
                break;
            case '\r':
                quoted.Append(@"\r");
                break;
            case '\t':
                quoted.Append(@"\t");
                break;
            case '\v':
                quoted.Append(@"\v");
                break;
            case < 0x20 or 0x7f:
                quoted.Append(CultureInfo.InvariantCulture, $"\\x{rune.Value:x2}");
                break;
            case var value when GoUnicode.IsPrintable(rune) && (rune.IsAscii || !isAscii):
                quoted.Append(char.ConvertFromUtf32(value));
                break;
            case <= 0xffff:
                quoted.Append(CultureInfo.InvariantCulture, $"\\u{rune.Value:x4}");
                break;
            default:
                quoted.Append(CultureInfo.InvariantCulture, $"\\U{rune.Value:x8}");
                break;
        }
    }
}
