using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>Validates the routes of API gateways in isolation. The error texts and their order are Consul's.</summary>
internal static class RouteRules
{
    public static string? FaultOf(TcpRoute route) =>
        (route.Services?.Count > 1 ? "tcp-route currently only supports one service" : null)
        ?? FaultOfParents(route)
        ?? FaultOfMeta(route.Meta);

    public static string? FaultOf(HttpRoute route) =>
        FaultOfFirst(
            route.Hostnames,
            static (host, _) =>
                FaultOfHostName(host)
                ?? (
                    host.Contains('*', StringComparison.Ordinal)
                        ? $"host {GoQuote.Quote(host)} must not be a wildcard"
                        : null
                )
        )
        ?? FaultOfParents(route)
        ?? FaultOfMeta(route.Meta)
        ?? FaultOfFirst(route.Rules, static (rule, at) => After($"Rule[{at}], ", FaultOf(rule)));

    public static string? FaultOfHostName(string host) =>
        IsHostName(host) ? null : $"host {GoQuote.Quote(host)} must be a valid DNS hostname";

    private static string? FaultOfParents(IGatewayRoute route)
    {
        var seen = new HashSet<(string Name, string Section)>();
        foreach (var parent in route.Parents ?? [])
        {
            if (parent.Kind != ConfigEntryKinds.ApiGateway)
            {
                return $"unsupported parent kind: {GoQuote.Quote(parent.Kind)}, must be 'api-gateway'";
            }

            if (!seen.Add((parent.Name, parent.SectionName)))
            {
                return "route parents must be unique";
            }
        }

        return null;
    }

    private static string? FaultOf(HttpRouteRule rule) =>
        After("Filters, ", FaultOf(rule.Filters))
        ?? FaultOfFirst(rule.Matches, static (match, at) => After($"Match[{at}], ", FaultOf(match)))
        ?? FaultOfFirst(
            rule.Services,
            static (service, at) => After($"Service[{at}], Filters, ", FaultOf(service.Filters))
        );

    private static string? FaultOf(HttpFilters filters) =>
        After("RetryFilter ", RouterRules.FaultOfRetries(filters.RetryFilter?.RetryOn))
        ?? (
            filters.TimeoutFilter is { RequestTimeout.Nanoseconds: < 0 } or { IdleTimeout.Nanoseconds: < 0 }
                ? "TimeoutFilter cannot have a negative timeout"
                : null
        )
        ?? IntentionRules.FaultOfProviders(filters.Jwt);

    private static string? FaultOf(HttpRouteMatch match) =>
        (
            match.Method.Length == 0 || IsHttpMethod(match.Method)
                ? null
                : $"Method contains an invalid method {GoQuote.Quote(match.Method)}"
        )
        ?? FaultOfFirst(match.Query, static (it, at) => After($"Query[{at}], ", FaultOf(it, "present", "exact")))
        ?? FaultOfFirst(
            match.Headers,
            static (it, at) => After($"Headers[{at}], ", FaultOf(it, "present", "exact", "prefix", "suffix"))
        )
        ?? After("Path, ", FaultOf(match.Path));

    private static string? FaultOf(NamedValueMatch match, params string[] besideRegex) =>
        match.Name.Length == 0 ? "missing required Name field"
        : match.Match == "regex" || besideRegex.Contains(match.Match) ? null
        : $"match type should be one of {string.Join(", ", besideRegex)}, or regex";

    private static string? FaultOf(PathMatch path) =>
        path switch
        {
            { Match: "regex" } or { Match: "exact" or "prefix", Value: ['/', ..] } => null,
            { Match: "exact" or "prefix" } =>
                $"{path.Match} type match doesn't start with '/': {GoQuote.Quote(path.Value)}",
            _ => "match type should be one of exact, prefix, or regex",
        };
}
