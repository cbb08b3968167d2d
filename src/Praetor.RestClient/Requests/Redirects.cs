namespace Praetor.RestClient.Requests;

/// <summary>
/// Decides whether the client follows a redirect, which sends the request and its token to the new address. Pure.
/// </summary>
internal static class Redirects
{
    // As in Go's HTTP client.
    private const int FollowedMax = 10;

    /// <summary>Returns the redirect's target, or null if the response is not a redirect.</summary>
    /// <param name="followed">How many redirects have led to this request.</param>
    /// <param name="followsStandby">See <see cref="ClientSettings.FollowsStandby"/>.</param>
    /// <exception cref="ApiException">The redirect must not be followed.</exception>
    public static Uri? Next(
        HttpMethod method,
        Uri from,
        HttpResponseMessage response,
        int followed,
        bool followsStandby
    )
    {
        if (
            (int)response.StatusCode is not (301 or 302 or 303 or 307 or 308)
            || response.Headers.Location is not { } location
        )
        {
            return null;
        }

        if (!Uri.TryCreate(from, location, out var to) || to.Scheme is not ("http" or "https"))
        {
            throw Rejected("the target is not an HTTP or HTTPS URL");
        }

        if (from.Scheme == "https" && to.Scheme == "http")
        {
            throw Rejected("redirects from HTTPS to HTTP are not followed");
        }

        if (followed >= (followsStandby ? 1 : FollowedMax))
        {
            throw Rejected("too many redirects");
        }

        if (followsStandby)
        {
            return to;
        }

        // A server redirects "a/../b" to "b", where the write would change another key.
        if (method != HttpMethod.Get)
        {
            throw Rejected("redirects of writes are not followed, and nothing was changed");
        }

        if (!IsSameServer(from, to))
        {
            throw Rejected("redirects to another server are not followed, because that server would receive the token");
        }

        return to;

        ApiException Rejected(string reason) =>
            ApiException.Unexpected(response.StatusCode, $"redirected to {location.OriginalString}; {reason}");
    }

    // A proxy in front of the agent may redirect from http to https, which has another port.
    private static bool IsSameServer(Uri from, Uri to) =>
        to.Host == from.Host && (to.Port == from.Port || to.Scheme != from.Scheme);
}
