using System.Buffers;
using Microsoft.Extensions.Primitives;
using Praetor.Foundation.Network;

namespace Praetor.Proxy.Http;

/// <summary>The syntax of HTTP headers, for both requests and responses. Each character stands for one byte.</summary>
internal static class HeaderSyntax
{
    private static readonly char[] Blanks = [' ', '\t'];

    // Some applications treat these characters as white space, or as the end of a line.
    private static readonly SearchValues<char> Controls = SearchValues.Create([
        .. Enumerable.Range(0, ' ').Append(0x7f).Where(static it => it != '\t').Select(static it => (char)it),
    ]);

    /// <summary>Whether a text is a token (RFC 9110, section 5.6.2).</summary>
    public static bool IsName(string name) => HttpToken.IsValid(name);

    /// <summary>Whether a text has no control character other than a tab (RFC 9110, section 5.5).</summary>
    public static bool IsValue(string value) => !value.AsSpan().ContainsAny(Controls);

    public static string Trim(string? value) => value?.Trim(Blanks) ?? "";

    /// <summary>
    /// Whether the values of a repeated header must reach an HTTP/2 upstream as one value. HTTP/2 clients split
    /// <c>Cookie</c> only to compress it, and many applications read just one such header.
    /// </summary>
    public static bool StaysJoined(string name, StringValues values) =>
        values.Count > 1 && name.Equals("Cookie", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Combines the values of a repeated request header into one value, without the white space around each of them.
    /// </summary>
    public static string Join(string name, StringValues values)
    {
        if (values is [{ } only])
        {
            return only.Trim(Blanks);
        }

        var separator = name.Equals("Cookie", StringComparison.OrdinalIgnoreCase) ? "; " : ",";
        return string.Join(separator, values.Select(static it => it?.Trim(Blanks))).TrimEnd(' ');
    }
}
