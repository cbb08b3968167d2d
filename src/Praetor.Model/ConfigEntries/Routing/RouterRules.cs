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

    public static string? FaultOf(ServiceRouter router) =>
        FaultOfName(router.Name)
        ?? FaultOfMeta(router.Meta)
        ?? FaultOfFirst(router.Routes, static (route, at) => After($"Route[{at}] ", FaultOf(route)));

    private static string? FaultOf(ServiceRoute route)
    {
        var match = route.Match?.Http ?? HttpRequestMatch.Empty;
        return FaultOfPaths(match)
            ?? FaultOfFirst(match.Header, static (header, at) => After($"Header[{at}] ", FaultOf(header)))
            ?? FaultOfFirst(match.QueryParam, static (query, at) => After($"QueryParam[{at}] ", FaultOf(query)))
            ?? FaultOfMethods(match.Methods)
            ?? FaultOf(route.Destination ?? ServiceRouteDestination.Empty, match);
    }

    private static string? FaultOfPaths(HttpRequestMatch match)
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

    private static string? FaultOf(HeaderMatch header)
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

    private static string? FaultOf(QueryParameterMatch query)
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

    private static string? FaultOfMethods(IReadOnlyList<string>? methods)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        return FaultOfFirst(
            methods,
            (method, _) =>
                !IsHttpMethod(method) ? $"Methods contains an invalid method {GoQuote.Quote(method)}"
                : !seen.Add(method) ? $"Methods contains {GoQuote.Quote(method)} more than once"
                : null
        );
    }

    private static string? FaultOf(ServiceRouteDestination destination, HttpRequestMatch match) =>
        destination.PrefixRewrite.Length > 0 && CountSet(match.PathExact, match.PathPrefix) == 0
            ? "cannot make use of PrefixRewrite without configuring either PathExact or PathPrefix"
            : FaultOfRetries(destination.RetryOn);

    public static string? FaultOfRetries(IReadOnlyList<string>? conditions) =>
        conditions?.FirstOrDefault(static it => !RetryConditions.Contains(it)) is { } unknown
            ? $"contains an invalid retry condition: {GoQuote.Quote(unknown)}"
            : null;
}
