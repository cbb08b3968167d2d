using System.Net;
using System.Numerics;
using System.Security.Cryptography;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Resources;
using HashPolicy = Envoy.Config.Route.V3.RouteAction.Types.HashPolicy;

namespace Praetor.Proxy.Routes;

/// <summary>A route's hash policies, which keep related requests on the same instance. Immutable.</summary>
internal sealed class RequestHashes(IEnumerable<HashPolicy> policies)
{
    private readonly (HashPolicy Policy, string? CookieAttributes)[] _policies =
    [
        .. policies.Select(static it => (it, FormatCookieAttributes(it.Cookie))),
    ];

    /// <summary>
    /// Hashes a request, or returns null if no policy finds a value. It creates a missing cookie if the policy has a
    /// TTL.
    /// </summary>
    public ulong? Compute(HttpCall call)
    {
        ulong? hash = null;
        foreach (var (policy, cookieAttributes) in _policies)
        {
            var value = policy switch
            {
                { Header: { } header } => call.Request.Header(header.HeaderName),
                { QueryParameter: { } parameter } => call.Request.Parameter(parameter.Name),
                { ConnectionProperties.SourceIp: true } => (call.Downstream.Remote as IPEndPoint)?.Address.ToString(),
                { Cookie: { } cookie } => call.Request.Cookie(cookie.Name)
                    ?? NewCookie(call, cookie.Name, cookieAttributes),
                _ => null,
            };
            if (value is not null)
            {
                // Rotated, so that two equal values do not cancel each other.
                hash = BitOperations.RotateLeft(hash ?? 0, 1) ^ HashRing.ComputeHash(value);
            }

            if (policy.Terminal && hash is not null)
            {
                break;
            }
        }

        return hash;
    }

    private static string? NewCookie(HttpCall call, string name, string? attributes)
    {
        if (attributes is null)
        {
            return null;
        }

        var value = RandomNumberGenerator.GetHexString(16, lowercase: true);
        (call.NewCookies ??= []).Add($"{name}=\"{value}\"{attributes}");
        return value;
    }

    /// <summary>
    /// The attributes for <c>Set-Cookie</c>; null if the proxy does not set the cookie. A TTL of zero creates a session
    /// cookie.
    /// </summary>
    private static string? FormatCookieAttributes(HashPolicy.Types.Cookie? cookie)
    {
        if (cookie?.Ttl is not { } time)
        {
            return null;
        }

        if ((cookie.Name + cookie.Path).AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            throw new RejectedResourceException("a cookie contains a character that is not allowed in a header");
        }

        var maxAge = time.Seconds > 0 ? $"; Max-Age={time.Seconds}" : "";
        var path = cookie.Path.Length > 0 ? $"; Path={cookie.Path}" : "";
        return $"{maxAge}{path}; HttpOnly";
    }
}
