using System.Buffers;
using System.Text.RegularExpressions;
using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Parses and joins URLs as https://pkg.go.dev/net/url does. .NET's <c>Uri</c> is not used because it normalizes paths
/// and hosts.
/// </summary>
internal static partial class SprigUrls
{
    // What stays unescaped in each part, beside the unreserved characters.
    private const string InUser = "$&+,;=";
    private const string InHost = "!$&'()*+,;=:[]<>\"";
    private const string InPath = "$&+,/:;=@";
    private const string InFragment = "$&+,/:;=?@!()*";

    private static readonly SearchValues<char> NeverInHost = SearchValues.Create(" \\^`{|}");

    public static void AddTo(FunctionSet sprig) => sprig.Add<string>("urlParse", Parse).Add<GoMap>("urlJoin", Join);

    private static GoMap Parse(string url)
    {
        try
        {
            return new GoMap(GoType.AnyMap, SplitParts(url).Select(static it => ((object)it.Name, (object?)it.Text)));
        }
        catch (TemplateException failure)
        {
            throw new TemplateException($"unable to parse url: parse {GoQuote.Quote(url)}: {failure.Message}");
        }
    }

    private static (string Name, string Text)[] SplitParts(string url)
    {
        var parts = Parts().Match(url).Groups;
        var (scheme, host, path) = (parts["scheme"].Value, parts["host"].Value, parts["path"].Value);
        if (scheme.Length == 0 && parts["host"].Success && url.StartsWith("///", StringComparison.Ordinal))
        {
            path = "//" + path;
        }

        var isOpaque = scheme.Length > 0 && !path.StartsWith('/');
        if ((Validate(url, isOpaque ? "" : path) ?? ValidateHost(host)) is { } fault)
        {
            throw new TemplateException(fault);
        }

        return
        [
            ("scheme", NameCase.Lower(scheme)),
            ("host", Unescape(host)),
            (
                "hostname",
                Unescape(
                    host[..^ExtractPort(host).Length] is ['[', .. var address, ']']
                        ? address
                        : host[..^ExtractPort(host).Length]
                )
            ),
            ("userinfo", NormalizeUser(parts["user"].Value)),
            ("opaque", isOpaque ? path : ""),
            ("path", isOpaque ? "" : Unescape(path)),
            ("query", parts["query"].Value),
            ("fragment", Unescape(parts["fragment"].Value)),
        ];
    }

    private static string? Validate(string url, string path)
    {
        if (url.Split('#')[0].Any(static it => it is < ' ' or '\x7f'))
        {
            return "net/url: invalid control character in URL";
        }

        if (url.StartsWith(':'))
        {
            return "missing protocol scheme";
        }

        if (path.Split('/')[0].Contains(':'))
        {
            return "first path segment in URL cannot contain colon";
        }

        return null;
    }

    /// <summary>Returns the port with its leading colon, or an empty string if the host has no port.</summary>
    private static string ExtractPort(string host) =>
        host.StartsWith('[') ? host[(host.LastIndexOf(']') + 1)..]
        : host.Contains(':') ? host[host.LastIndexOf(':')..]
        : "";

    private static string? ValidateHost(string host)
    {
        if (host.StartsWith('[') && !host.Contains(']'))
        {
            return "missing ']' in host";
        }

        if (ExtractPort(host) is [var colon, .. var digits] port && (colon != ':' || !digits.All(char.IsAsciiDigit)))
        {
            return $"invalid port {GoQuote.Quote(port)} after host";
        }

        if (EscapedAscii().Match(host) is { Success: true } escape)
        {
            return $"invalid URL escape {GoQuote.Quote(escape.Value)}";
        }

        if (host.AsSpan().IndexOfAny(NeverInHost) is >= 0 and var at)
        {
            return $"invalid character {GoQuote.Quote(host[at..(at + 1)])} in host name";
        }

        return null;
    }

    private static string NormalizeUser(string user) =>
        user.All(static it => char.IsAsciiLetterOrDigit(it) || "-._:~!$&'()*+,;=%@".Contains(it))
            ? string.Join(':', user.Split(':', 2).Select(static it => Escapes.Percent(Unescape(it), InUser)))
            : throw new TemplateException("net/url: invalid userinfo");

    private static string Unescape(string text)
    {
        var pieces = text.Split('%');
        List<byte> bytes = [.. GoString.ToBytes(pieces[0])];
        foreach (var piece in pieces.Skip(1))
        {
            var code = piece[..Math.Min(piece.Length, 2)];
            bytes.AddRange(
                code.Count(char.IsAsciiHexDigit) == 2
                    ? Convert.FromHexString(code)
                    : throw new TemplateException($"invalid URL escape {GoQuote.Quote("%" + code)}")
            );
            bytes.AddRange(GoString.ToBytes(piece.AsSpan(2)));
        }

        return GoString.FromBytes([.. bytes]);
    }

    private static string Join(GoMap parts)
    {
        string Part(string name) =>
            parts.Entries.GetValueOrDefault(name, "") as string
            ?? throw new TemplateException(
                $"unable to parse {name} key, must be of type string, but {Casts.GetKind(parts.Entries[name])} found"
            );

        var scheme = Around("", Part("scheme"), ":");
        var authority = Around("", NormalizeUser(Part("userinfo")), "@") + Escapes.Percent(Part("host"), InHost);
        var path = Part("path") == "*" ? "*" : Escapes.Percent(Part("path"), InPath);
        var middle =
            Part("opaque").Length > 0 ? Part("opaque")
            : scheme.Length + authority.Length == 0 ? (path.Split('/')[0].Contains(':') ? "./" : "") + path
            : Around("//", authority + (Part("host").Length > 0 && path is [not '/', ..] ? "/" : "") + path, "");
        return scheme
            + middle
            + Around("?", Part("query"), "")
            + Around("#", Escapes.Percent(Part("fragment"), InFragment), "");
    }

    private static string Around(string before, string part, string behind) =>
        part.Length == 0 ? "" : before + part + behind;

    // In a host, only non-ASCII bytes and the percent sign before an IPv6 zone may be escaped.
    [GeneratedRegex("%(?!25)[0-7].")]
    private static partial Regex EscapedAscii();

    // Based on RFC 3986, appendix B. The expression matches any text.
    [GeneratedRegex(
        @"^((?<scheme>[A-Za-z][A-Za-z0-9+.-]*):)?(//((?<user>[^/?#]*)@)?(?<host>[^/?#]*))?(?<path>[^?#]*)(\?(?<query>[^#]*))?(#(?<fragment>.*))?",
        RegexOptions.ExplicitCapture | RegexOptions.Singleline
    )]
    private static partial Regex Parts();
}
