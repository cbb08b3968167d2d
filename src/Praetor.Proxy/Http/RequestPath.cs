using System.Globalization;
using System.Text;
using Praetor.Foundation.Network;

namespace Praetor.Proxy.Http;

/// <summary>Normalizes paths, so that the intentions and the application refer to the same resource. Pure.</summary>
internal static class RequestPath
{
    /// <summary>Whether a path contains a percent-encoded <c>/</c> or <c>\</c>.</summary>
    public static bool HasEscapedSlash(string path) =>
        path.Contains("%2f", StringComparison.OrdinalIgnoreCase)
        || path.Contains("%5c", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Whether a path has a segment such as <c>..;x</c>, in any spelling. RFC 3986 treats it as an ordinary segment,
    /// but servlet containers such as Tomcat drop the parameter and then resolve the dots.
    /// </summary>
    public static bool HasDotSegmentWithParameter(string path)
    {
        var decoded = Uri.UnescapeDataString(path).Replace('\\', '/');
        return decoded.Contains("/.;", StringComparison.Ordinal) || decoded.Contains("/..;", StringComparison.Ordinal);
    }

    /// <summary>Drops the parameters, and then the empty segments and dot segments that this has uncovered.</summary>
    public static string RemoveParameters(string path)
    {
        var bare = WithSlashesMerged(string.Join('/', path.Split('/').Select(static it => it.Split(';', 2)[0])));
        return Normalized(bare) ?? bare;
    }

    public static string WithSlashesUnescaped(string path) =>
        path.Replace("%2f", "/", StringComparison.OrdinalIgnoreCase)
            .Replace("%5c", "\\", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Decodes escaped unreserved characters and removes dot segments (RFC 3986, section 6.2.2). Backslashes become
    /// slashes. Returns null if a <c>%</c> does not start a valid escape, because decoding its neighbors could create a
    /// new escape.
    /// </summary>
    /// <param name="path">Begins with a slash, and has no query.</param>
    public static string? Normalized(string path)
    {
        if (!path.AsSpan().ContainsAny('%', '\\') && !path.Contains("/.", StringComparison.Ordinal))
        {
            return path;
        }

        return WithUnreservedDecoded(path) is { } decoded
            ? UrlText.RemoveDotSegments(decoded.Replace('\\', '/'))
            : null;
    }

    public static string WithSlashesMerged(string path)
    {
        if (!path.Contains("//", StringComparison.Ordinal))
        {
            return path;
        }

        if (path.Split('/', StringSplitOptions.RemoveEmptyEntries) is not { Length: > 0 } segments)
        {
            return "/";
        }

        return $"/{string.Join('/', segments)}{(path[^1] == '/' ? "/" : "")}";
    }

    private static string? WithUnreservedDecoded(string path)
    {
        var result = new StringBuilder(path.Length);
        for (var at = 0; at < path.Length; at++)
        {
            if (path[at] != '%')
            {
                result.Append(path[at]);
                continue;
            }

            if (
                at + 2 >= path.Length
                || !byte.TryParse(
                    path.AsSpan(at + 1, 2),
                    NumberStyles.AllowHexSpecifier,
                    CultureInfo.InvariantCulture,
                    out var value
                )
            )
            {
                return null;
            }

            var isUnreserved = char.IsAsciiLetterOrDigit((char)value) || (char)value is '-' or '.' or '_' or '~';
            result.Append(isUnreserved ? [(char)value] : path.AsSpan(at, 3));
            at += 2;
        }

        return result.ToString();
    }
}
