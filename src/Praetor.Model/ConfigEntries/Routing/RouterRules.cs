using Praetor.Foundation.Text;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>
/// Validates a <see cref="ServiceRouter"/> in isolation. The error texts and their order are Consul's.
/// </summary>
internal static class RouterRules
{
    private static readonly string[] RetryConditions =
    [
        "5xx",
        "gateway-error",
        "reset",
        "connect-failure",
        "envoy-ratelimited",
        "retriable-4xx",
        "refused-stream",
        "cancelled",
        "deadline-exceeded",
        "internal",
        "resource-exhausted",
        "unavailable",
    ];

    /// <summary>The route with its methods in upper case.</summary>
    public static ServiceRoute Normalize(ServiceRoute route) =>
        route.Match?.Http is { Methods: { } methods } http
            ? route with
            {
                Match = new()
                {
                    Http = http with { Methods = [.. methods.Select(static it => it.ToUpperInvariant())] },
                },
            }
            : route;

    public static string? Validate(ServiceRouter router) =>
        ValidateName(router.Name)
        ?? ValidateMeta(router.Meta)
        ?? ValidateFirst(router.Routes, static (route, at) => After($"Route[{at}] ", Validate(route)));

    private static string? Validate(ServiceRoute route)
    {
        var match = route.Match?.Http ?? HttpRequestMatch.Empty;
        return ValidatePaths(match)
            ?? ValidateFirst(match.Header, static (header, at) => After($"Header[{at}] ", Validate(header)))
            ?? ValidateFirst(match.QueryParam, static (query, at) => After($"QueryParam[{at}] ", Validate(query)))
            ?? ValidateMethods(match.Methods)
            ?? Validate(route.Destination ?? ServiceRouteDestination.Empty, match);
    }

    private static string? ValidatePaths(HttpRequestMatch match)
    {
        if (match.PathExact is [not '/', ..])
        {
            return $"PathExact doesn't start with '/': {GoQuote.Quote(match.PathExact)}";
        }

        if (match.PathPrefix is [not '/', ..])
        {
            return $"PathPrefix doesn't start with '/': {GoQuote.Quote(match.PathPrefix)}";
        }

        if (CountSet(match.PathExact, match.PathPrefix, match.PathRegex) > 1)
        {
            return "should only contain at most one of PathExact, PathPrefix, or PathRegex";
        }

        return null;
    }

    private static string? Validate(HeaderMatch header)
    {
        if (header.Name.Length == 0)
        {
            return "missing required Name field";
        }

        if (header.Contains.Length > 0 || header.IgnoreCase)
        {
            return "cannot have Contains or IgnoreCase, which are for intentions";
        }

        if (CountSet(header.Exact, header.Prefix, header.Suffix, header.Regex) != (header.Present ? 0 : 1))
        {
            return "should only contain one of Present, Exact, Prefix, Suffix, or Regex";
        }

        return null;
    }

    private static string? Validate(QueryParameterMatch query)
    {
        if (query.Name.Length == 0)
        {
            return "missing required Name field";
        }

        if (CountSet(query.Exact, query.Regex) != (query.Present ? 0 : 1))
        {
            return "should only contain one of Present, Exact, or Regex";
        }

        return null;
    }

    private static string? Validate(ServiceRouteDestination destination, HttpRequestMatch match) =>
        destination.PrefixRewrite.Length > 0 && CountSet(match.PathExact, match.PathPrefix) == 0
            ? "cannot make use of PrefixRewrite without configuring either PathExact or PathPrefix"
            : ValidateRetries(destination.RetryOn);

    public static string? ValidateRetries(IReadOnlyList<string>? conditions) =>
        conditions?.FirstOrDefault(static it => !RetryConditions.Contains(it)) is { } unknown
            ? $"contains an invalid retry condition: {GoQuote.Quote(unknown)}"
            : null;
}
