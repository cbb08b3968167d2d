using System.Buffers;
using System.Net;
using System.Text;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Services;

namespace Praetor.Probes;

/// <summary>
/// One request of an HTTP check: the first, or one that follows a redirect. Redirects are followed by the rules of Go's
/// client, which Consul uses: https://pkg.go.dev/net/http#Client. .NET's redirect handling is not used, because it
/// never sends <c>Authorization</c> again and does not follow a redirect from https to http.
/// </summary>
/// <param name="Check">The check's definition.</param>
/// <param name="Method">The method, which a redirect may change.</param>
/// <param name="Url">The URL to request.</param>
internal sealed record HttpCheckRequest(CheckType Check, string Method, Uri Url)
{
    private const string UserAgent = "Consul Health Check";
    private const string Accept = "text/plain, text/*, */*";

    // RFC 9110, section 5.6.2: the characters of methods and of the names of headers.
    private static readonly SearchValues<char> TokenCharacters = SearchValues.Create(
        "!#$%&'*+-.^_`|~0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
    );

    // As in Go, these headers are derived from the body, and the check's own values are ignored.
    private static readonly string[] FramingHeaders = ["Content-Length", "Transfer-Encoding", "Trailer"];

    // Go sends these to the first host and its subdomains only.
    private static readonly string[] CredentialHeaders = ["Authorization", "Www-Authenticate", "Cookie", "Cookie2"];

    private bool HasBody { get; init; } = Check.Body.Length > 0;

    private bool HasHostHeader { get; init; } = true;

    private bool HasCredentials { get; init; } = true;

    /// <summary>Whether a text can be the method of a request.</summary>
    public static bool IsMethod(string text) => IsToken(text);

    /// <summary>Why a check's headers cannot be sent, in Go's words; null if they can.</summary>
    public static string? ValidateHeaders(CheckType check)
    {
        foreach (var (name, values) in HeadersOf(check))
        {
            if (!IsToken(name))
            {
                return $"net/http: invalid header field name {GoQuote.Quote(name)}";
            }

            if (values?.Any(static value => value.Any(static it => char.IsControl(it) && it != '\t')) == true)
            {
                return $"net/http: invalid header field value for {GoQuote.Quote(name)}";
            }
        }

        return null;
    }

    /// <summary>
    /// The URL of a check. As in Go, a URL with a port and no host, such as <c>http://:8080/health</c>, means the local
    /// host.
    /// </summary>
    public static string UrlOf(CheckType check) =>
        check.Http.Split("://", 2) is [var scheme, [':', ..] rest]
        && !rest.Split('/')[0].Contains('@', StringComparison.Ordinal)
            ? $"{scheme}://localhost{rest}"
            : check.Http;

    /// <summary>Why a URL cannot be requested, in Go's words; null if it can.</summary>
    public static string? ValidateUrl(string url)
    {
        var scheme = SchemeOf(url);
        if (scheme != Uri.UriSchemeHttp && scheme != Uri.UriSchemeHttps)
        {
            return $"unsupported protocol scheme {GoQuote.Quote(scheme)}";
        }

        if (Uri.TryCreate(url, UriKind.Absolute, out _))
        {
            return null;
        }

        return "invalid URL";
    }

    /// <summary>The message to send. The definition's headers replace those that every check sends.</summary>
    public HttpRequestMessage ToMessage()
    {
        var message = new HttpRequestMessage(new HttpMethod(Method), Url);
        if (HasBody)
        {
            message.Content = new ByteArrayContent(Encoding.UTF8.GetBytes(Check.Body));
        }

        foreach (var (name, values) in HeadersOf(Check).Where(header => IsSent(header.Key)))
        {
            Add(message, name, GoHeader.Lines(name, values ?? []));
        }

        AddMissing(message, "User-Agent", UserAgent);
        AddMissing(message, "Accept", Accept);
        AddMissing(message, "Connection", "close");
        if (Url.UserInfo.Length > 0)
        {
            AddMissing(message, "Authorization", BasicCredentials(Url.UserInfo));
        }

        return message;
    }

    /// <summary>The request that follows a redirect; null if its location cannot be requested.</summary>
    /// <param name="status">The status of the redirect.</param>
    /// <param name="location">The <c>Location</c> header, which may be relative to the current URL.</param>
    public HttpCheckRequest? Redirected(HttpStatusCode status, string location)
    {
        var text = location.StartsWith("//", StringComparison.Ordinal) ? $"{Url.Scheme}:{location}" : location;
        var isRelative = SchemeOf(text).Length == 0;
        // UriKind.RelativeOrAbsolute would parse "/path" as a file URL on Unix.
        if (
            !Uri.TryCreate(text, isRelative ? UriKind.Relative : UriKind.Absolute, out var target)
            || !Uri.TryCreate(Url, target, out var url)
            || ValidateUrl(url.OriginalString) is not null
        )
        {
            return null;
        }

        var isRepeated = status is HttpStatusCode.TemporaryRedirect or HttpStatusCode.PermanentRedirect;
        return this with
        {
            Url = url,
            Method = isRepeated || Method is "GET" or "HEAD" ? Method : "GET",
            HasBody = HasBody && isRepeated,
            HasHostHeader = HasHostHeader && isRelative,
            HasCredentials = HasCredentials && IsSameOrSubdomain(url.IdnHost, new Uri(UrlOf(Check)).IdnHost),
        };
    }

    /// <summary>The scheme of a URL in lower case; empty if it has none.</summary>
    private static string SchemeOf(string url)
    {
        var colon = url.IndexOf(':', StringComparison.Ordinal);
        return colon > 0 && Uri.CheckSchemeName(url[..colon]) ? url[..colon].ToLowerInvariant() : "";
    }

    private static IReadOnlyDictionary<string, IReadOnlyList<string>?> HeadersOf(CheckType check) =>
        check.Header ?? WireMap<IReadOnlyList<string>?>.Empty;

    private static bool IsToken(string text) => text.Length > 0 && !text.AsSpan().ContainsAnyExcept(TokenCharacters);

    private bool IsSent(string header) =>
        !FramingHeaders.Contains(header, StringComparer.OrdinalIgnoreCase)
        && (HasHostHeader || !header.Equals("Host", StringComparison.OrdinalIgnoreCase))
        && (HasCredentials || !CredentialHeaders.Contains(header, StringComparer.OrdinalIgnoreCase));

    private static void Add(HttpRequestMessage message, string name, IReadOnlyList<string> values)
    {
        if (!message.Headers.TryAddWithoutValidation(name, values))
        {
            // .NET keeps headers about the content, such as Content-Type, with the content.
            message.Content ??= new ByteArrayContent([]);
            message.Content.Headers.TryAddWithoutValidation(name, values);
        }
    }

    private static void AddMissing(HttpRequestMessage message, string name, string value)
    {
        if (!message.Headers.NonValidated.Contains(name))
        {
            message.Headers.TryAddWithoutValidation(name, value);
        }
    }

    private static string BasicCredentials(string userInfo)
    {
        var text = Uri.UnescapeDataString(userInfo.Contains(':', StringComparison.Ordinal) ? userInfo : userInfo + ":");
        return "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
    }

    private static bool IsSameOrSubdomain(string host, string parent) =>
        host.Equals(parent, StringComparison.OrdinalIgnoreCase)
        || (
            Uri.CheckHostName(host) == UriHostNameType.Dns
            && host.EndsWith("." + parent, StringComparison.OrdinalIgnoreCase)
        );
}
