using System.Text.RegularExpressions;
using Praetor.Foundation.Network;

namespace Praetor.Certificates.Connections;

/// <summary>
/// Reads HTTP URLs as Go does. <see cref="Uri"/> would request <c>/a/../%41</c> as <c>/A</c>, which can be another
/// resource, or break the signature of a URL. This class therefore works on <see cref="Uri.OriginalString"/>.
/// </summary>
public static partial class HttpUrl
{
    // RFC 3986, appendix B. The user ends at the last "@", because a password may contain that character.
    [GeneratedRegex(
        @"^((?<scheme>[a-zA-Z][a-zA-Z0-9+.-]*):)?(?<authority>//((?<user>[^/?#]*)@)?(?<host>[^/?#]*))?"
            + @"(?<path>[^?#]*)(?<query>\?[^#]*)?",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Parts { get; }

    [GeneratedRegex(@"[^a-zA-Z0-9._~!$&'()*+,;=:@/\[\]%-]+|%(?![0-9a-fA-F]{2})")]
    private static partial Regex InvalidInPath { get; }

    [GeneratedRegex("[^!-~]+")]
    private static partial Regex InvalidInQuery { get; }

    /// <summary>Parses a URL. A port without a host, as in <c>http://:8080</c>, means the local host.</summary>
    /// <exception cref="UnsentRequestException">The text is not an HTTP or HTTPS URL.</exception>
    public static Uri Parse(string text) => Parse(text, default);

    /// <summary>Returns the URL to send. Many members of that <see cref="Uri"/> throw, so do not pass it on.</summary>
    internal static Uri KeepAsWritten(Uri url) =>
        Parse(url.OriginalString, new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true });

    /// <summary>Whether the location of a redirect names a server.</summary>
    internal static bool HasAuthority(string location) => Split(location)["authority"].Success;

    /// <summary>Resolves the location of a redirect, as in RFC 3986, section 5.2.</summary>
    /// <exception cref="UnsentRequestException">The result is not an HTTP or HTTPS URL.</exception>
    internal static Uri Resolve(Uri current, string location)
    {
        var (from, to) = (Split(current.OriginalString), Split(location));
        var (path, query) = (to["path"].Value, to["query"].Value);
        var isRelative = !to["scheme"].Success && !to["authority"].Success;
        if (isRelative && path.Length == 0)
        {
            path = from["path"].Value;
            query = query.Length > 0 ? query : from["query"].Value;
        }
        else if (isRelative && path[0] != '/')
        {
            path = $"{string.Join('/', from["path"].Value.Split('/')[..^1])}/{path}";
        }

        var scheme = to["scheme"].Success ? to["scheme"].Value : current.Scheme;
        return Parse($"{scheme}:{(isRelative ? from : to)["authority"].Value}{UrlText.RemoveDotSegments(path)}{query}");
    }

    private static Uri Parse(string text, UriCreationOptions options)
    {
        var parts = Split(text);
        var scheme = parts["scheme"].Value.ToLowerInvariant();
        if (scheme is not ("http" or "https"))
        {
            throw new UnsentRequestException($"unsupported protocol scheme \"{scheme}\"");
        }

        var user = parts["user"].Success ? parts["user"].Value.Replace("@", "%40", StringComparison.Ordinal) + "@" : "";
        var host = parts["host"].Value is [':', ..] port ? $"localhost{port}" : parts["host"].Value;
        // The zone of an IPv6 address follows an escaped percent sign (RFC 6874).
        host = host.StartsWith('[') ? host.Replace("%25", "%", StringComparison.Ordinal) : host;
        var path = parts["path"].Length > 0 ? Escape(InvalidInPath, parts["path"].Value) : "/";
        var query = Escape(InvalidInQuery, parts["query"].Value);
        try
        {
            // Uri validates an international name only when IdnHost is read.
            var url = new Uri($"{scheme}://{user}{host}{path}{query}", options);
            return host.Length > 0 && url.IdnHost.Length > 0 ? url : throw new UnsentRequestException("invalid URL");
        }
        catch (UriFormatException)
        {
            throw new UnsentRequestException("invalid URL");
        }
    }

    private static GroupCollection Split(string text) => Parts.Match(text.Trim()).Groups;

    private static string Escape(Regex invalid, string text) =>
        invalid.Replace(text, static match => Uri.EscapeDataString(match.Value));
}
