using System.Net;

namespace Praetor.Certificates.Connections;

/// <summary>The redirects that a client follows. The caller gets any other redirect as the response.</summary>
public enum RedirectPolicy
{
    /// <summary>For requests whose body or custom headers must reach only the configured server.</summary>
    None,

    /// <summary>All redirects except those from HTTPS to HTTP, for secret requests and trusted responses.</summary>
    KeepTls,

    /// <summary>All redirects, as in Go.</summary>
    All,
}

/// <summary>
/// Go's rules for redirects: https://pkg.go.dev/net/http#Client. .NET would never send <c>Authorization</c> again, and
/// would send <c>Cookie</c> and <c>Host</c> to any server.
/// </summary>
internal sealed class HttpRedirects(RedirectPolicy policy, Uri first)
{
    // As in Go, the tenth redirect is an error.
    private const int RedirectsMax = 10;

    // Go sends these headers only to the first host and its subdomains.
    private static readonly string[] CredentialHeaders =
    [
        "Authorization",
        "Www-Authenticate",
        "Cookie",
        "Cookie2",
        "Proxy-Authorization",
    ];

    private int _count;

    /// <summary>Turns the request into the next request. Returns false if the response is the final one.</summary>
    /// <exception cref="UnsentRequestException">The location is invalid, or there are too many redirects.</exception>
    public bool TryFollow(HttpRequestMessage request, HttpResponseMessage response)
    {
        if (policy == RedirectPolicy.None || FindLocation(response) is not { } location)
        {
            return false;
        }

        if (++_count == RedirectsMax)
        {
            throw new UnsentRequestException("stopped after 10 redirects") { Location = location };
        }

        var current = request.RequestUri ?? first;
        var next = Resolve(current, location);
        if (policy == RedirectPolicy.KeepTls && (current.Scheme, next.Scheme) is ("https", "http"))
        {
            return false;
        }

        request.RequestUri = next;
        if (response.StatusCode is not (HttpStatusCode.TemporaryRedirect or HttpStatusCode.PermanentRedirect))
        {
            request.Method = request.Method == HttpMethod.Head ? HttpMethod.Head : HttpMethod.Get;
            // Empty content only carries headers such as Content-Type.
            request.Content = request.Content?.Headers.ContentLength == 0 ? request.Content : null;
        }

        if (HttpUrl.HasAuthority(location))
        {
            request.Headers.Remove("Host");
        }

        if (!IsFirstHostOrSubdomain(next))
        {
            Array.ForEach(CredentialHeaders, name => request.Headers.Remove(name));
        }

        return true;
    }

    private static string? FindLocation(HttpResponseMessage response) =>
        (int)response.StatusCode is 301 or 302 or 303 or 307 or 308
        && response.Headers.NonValidated.TryGetValues("Location", out var locations)
            ? locations.FirstOrDefault(static location => location.Length > 0)
            : null;

    private static Uri Resolve(Uri current, string location)
    {
        try
        {
            return HttpUrl.Resolve(current, location);
        }
        catch (UnsentRequestException)
        {
            throw new UnsentRequestException("the target of a redirect is not an HTTP or HTTPS URL")
            {
                Location = location,
            };
        }
    }

    private bool IsFirstHostOrSubdomain(Uri url) =>
        url.IdnHost == first.IdnHost
        || (
            url.HostNameType == UriHostNameType.Dns
            && url.IdnHost.EndsWith($".{first.IdnHost}", StringComparison.Ordinal)
        );
}
