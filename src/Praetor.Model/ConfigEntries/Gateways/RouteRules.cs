using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>Validates the routes of API gateways in isolation. The error texts and their order are Consul's.</summary>
internal static class RouteRules
{
    public static string? Validate(TcpRoute route) =>
        (route.Services?.Count > 1 ? "tcp-route currently only supports one service" : null)
        ?? ValidateParents(route)
        ?? ValidateMeta(route.Meta);

    public static string? Validate(HttpRoute route) =>
        ValidateFirst(
            route.Hostnames,
            static (host, _) =>
                ValidateHostName(host)
                ?? (
                    host.Contains('*', StringComparison.Ordinal)
                        ? $"host {GoQuote.Quote(host)} must not be a wildcard"
                        : null
                )
        )
        ?? ValidateParents(route)
        ?? ValidateMeta(route.Meta)
        ?? ValidateFirst(route.Rules, static (rule, at) => After($"Rule[{at}], ", Validate(rule)));

    public static string? ValidateHostName(string host) =>
        IsHostName(host) ? null : $"host {GoQuote.Quote(host)} must be a valid DNS hostname";

    private static string? ValidateParents(IGatewayRoute route)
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

    private static string? Validate(HttpRouteRule rule) =>
        After("Filters, ", Validate(rule.Filters))
        ?? ValidateFirst(rule.Matches, static (match, at) => After($"Match[{at}], ", Validate(match)))
        ?? ValidateFirst(
            rule.Services,
            static (service, at) => After($"Service[{at}], Filters, ", Validate(service.Filters))
        );

    private static string? Validate(HttpFilters filters) =>
        After("RetryFilter ", RouterRules.ValidateRetries(filters.RetryFilter?.RetryOn))
        ?? IntentionRules.ValidateProviders(filters.Jwt);

    private static string? Validate(HttpRouteMatch match) =>
        (
            match.Method.Length == 0 || IsHttpMethod(match.Method)
                ? null
                : $"Method contains an invalid method {GoQuote.Quote(match.Method)}"
        )
        ?? ValidateFirst(match.Query, static (it, at) => After($"Query[{at}], ", Validate(it, "present", "exact")))
        ?? ValidateFirst(
            match.Headers,
            static (it, at) => After($"Headers[{at}], ", Validate(it, "present", "exact", "prefix", "suffix"))
        )
        ?? After("Path, ", Validate(match.Path));

    private static string? Validate(NamedValueMatch match, params string[] besideRegex) =>
        match.Name.Length == 0 ? "missing required Name field"
        : match.Match == "regex" || besideRegex.Contains(match.Match) ? null
        : $"match type should be one of {string.Join(", ", besideRegex)}, or regex";

    private static string? Validate(PathMatch path) =>
        path switch
        {
            { Match: "regex" } or { Match: "exact" or "prefix", Value: ['/', ..] } => null,
            { Match: "exact" or "prefix" } =>
                $"{path.Match} type match doesn't start with '/': {GoQuote.Quote(path.Value)}",
            _ => "match type should be one of exact, prefix, or regex",
        };
}
