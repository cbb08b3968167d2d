using System.Text;

namespace Praetor.Foundation.Network;

/// <summary>The parts of RFC 3986 for which <see cref="Uri"/> offers no exact control.</summary>
public static class UrlText
{
    /// <summary>Encodes each byte as <c>%XX</c>, apart from unreserved characters and <paramref name="alsoPlain"/>.</summary>
    public static string Escape(ReadOnlySpan<byte> bytes, string alsoPlain)
    {
        var escaped = new StringBuilder(bytes.Length);
        foreach (var octet in bytes)
        {
            var character = (char)octet;
            if (
                char.IsAsciiLetterOrDigit(character)
                || character is '-' or '_' or '.' or '~'
                || alsoPlain.Contains(character, StringComparison.Ordinal)
            )
            {
                escaped.Append(character);
            }
            else
            {
                escaped.Append('%').Append(Convert.ToHexString([octet]));
            }
        }

        return escaped.ToString();
    }

    /// <summary>Escapes a path as Go's <c>net/url</c> does, and keeps its slashes.</summary>
    public static string EscapePath(ReadOnlySpan<byte> path) => Escape(path, "$&+,/:;=@");

    /// <summary>
    /// Resolves <c>.</c> and <c>..</c> (section 5.2.4). Unlike <see cref="Text.GoPath.Clean"/>, it keeps empty segments.
    /// </summary>
    /// <param name="path">Is empty or begins with a slash.</param>
    public static string RemoveDotSegments(string path)
    {
        var segments = path.Split('/');
        var kept = new List<string>();
        foreach (var segment in segments)
        {
            if (segment is not ("." or ".."))
            {
                kept.Add(segment);
            }
            else if (segment == ".." && kept.Count > 1)
            {
                kept.RemoveAt(kept.Count - 1);
            }
        }

        return string.Join('/', kept) + (segments[^1] is "." or ".." ? "/" : "");
    }
}
