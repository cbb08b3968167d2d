using Microsoft.AspNetCore.Http;
using Praetor.Acl.Tokens;
using Praetor.Agent.Audit;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Serving;

/// <summary>Prepares the parts of a request for logging, by removing secrets and limiting their length.</summary>
/// <param name="hidesAnyToken">
/// If false, the request's token is hidden only if it is a UUID. Without ACLs, any token is accepted, so a client could
/// hide a key from the audit log by sending the key's name as its token.
/// </param>
internal sealed class RequestRedaction(bool hidesAnyToken)
{
    // A search costs the product of two lengths that an attacker controls. For a longer token, only its start is
    // searched for, and everything after a match is hidden.
    private const int SearchedLengthMax = 128;

    // The parameters that say what a request does. The others are left out: a filter or a mistyped "token" may hold a
    // secret, and a client must not be able to hide these behind many others.
    private static readonly string[] Parameters =
    [
        "dc",
        "datacenter",
        "ttl",
        "expires-at",
        "peer",
        "sameness-group",
        "recurse",
        "keys",
        "cas",
        "acquire",
        "release",
        "enable",
        "prune",
        "wan",
        "id",
        "address",
        "index",
        "stale",
        "consistent",
    ];

    /// <summary>
    /// Hides the UUIDs in an ACL path unless the request has succeeded, because a user may have mistaken a secret for
    /// an accessor ID.
    /// </summary>
    public string RedactPath(ApiExchange exchange, bool hasResponse)
    {
        var path = exchange.Target.Path;
        var mayHoldSecret =
            (path.StartsWith("/v1/acl/"u8) || path.StartsWith("/v1/agent/token/"u8))
            && !(hasResponse && exchange.Status == StatusCodes.Status200OK);
        var text = mayHoldSecret ? AuditText.WithoutUuids(path.ToString()) : path.ToString();
        // The route's own part stays: a client could otherwise hide a bootstrap by presenting its path as the token.
        var routeLength = text.AsSpan().CommonPrefixLength(exchange.Route?.Pattern);
        return text[..routeLength] + Safe(text[routeLength..], exchange.Token);
    }

    public IEnumerable<KeyValuePair<string, string>> RedactParameters(ApiExchange exchange) =>
        Parameters
            .Where(exchange.Query.Has)
            .Select(name => KeyValuePair.Create(name, Safe(exchange.Query.Get(name), exchange.Token)));

    public string Safe(string text, string secret) =>
        AuditText.Bounded(
            secret is "" or AnonymousToken.Secret || !(hidesAnyToken || Guid.TryParseExact(secret, "D", out _))
                ? text
                : Without(text, secret)
        );

    public static string FormatSource(ApiExchange exchange) => exchange.ClientAddress?.ToString() ?? "unix";

    private static string Without(string text, string secret)
    {
        if (secret.Length <= SearchedLengthMax)
        {
            return text.Replace(secret, AuditText.Hidden, StringComparison.OrdinalIgnoreCase);
        }

        if (text.IndexOf(secret[..SearchedLengthMax], StringComparison.OrdinalIgnoreCase) is >= 0 and var at)
        {
            return text[..at] + AuditText.Hidden;
        }

        return text;
    }
}
