using System.Globalization;
using System.IO.Hashing;
using System.Text;
using Envoy.Config.Route.V3;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Makes the route configuration of one port of an api gateway: a virtual host for each host name, with a route for
/// each match of each rule. The routes of the services' routers precede that route.
/// </summary>
/// <remarks>
/// A rule that cannot be served returns status 500. If it were omitted, its requests would match a later rule, which
/// may reach the same service without requiring a JWT.
/// </remarks>
internal sealed class ApiRoutes(RenderContext context, Frontend frontend, JwtPolicies policies)
{
    private static readonly HttpRouteMatch AllRequests = new()
    {
        Path = new PathMatch { Match = "prefix", Value = "/" },
    };

    public RouteConfiguration Build(IReadOnlyList<BoundRoute> routes, int port)
    {
        var byHost =
            from route in routes
            let made = BuildRoutes(route)
            let bytes = made.Sum(static it => (long)it.Route.CalculateSize())
            from host in route.Entry.HostsAt(route.Listeners[0]).Distinct(NameCase.Comparer)
            group (Host: host, Listener: route.Listeners[0].Name, Routes: made, Bytes: bytes) by NameCase.Lower(host);
        var hosts = new List<VirtualHost>();
        foreach (var shared in byHost)
        {
            context.Budget.Charge(shared.Sum(static it => it.Bytes));
            var (host, listener, _, _) = shared.First();
            var hash = Crc32.HashToUInt32(Encoding.UTF8.GetBytes(host));
            hosts.Add(
                new VirtualHost
                {
                    Name = string.Create(CultureInfo.InvariantCulture, $"{frontend.Gateway.Name}-{listener}-{hash:x}"),
                    Domains = { host },
                    Routes =
                    {
                        shared
                            .SelectMany(static it => it.Routes)
                            .OrderByDescending(static it => Rank(it.Match))
                            .Select(static it => it.Route),
                    },
                }
            );
        }

        // Use another name if the routes require a JWT. Envoy drains a replaced listener for minutes, and an old
        // listener without the RBAC filter must not get routes that rely on that filter.
        var name = string.Create(CultureInfo.InvariantCulture, $"{port}{(policies.HasAny ? "_jwt" : "")}");
        return Frontend.BuildRoutes(
            context,
            name,
            port,
            [.. hosts.OrderBy(static it => it.Name, StringComparer.Ordinal)]
        );
    }

    private static (int Path, int Headers, int Query) Rank(HttpRouteMatch match) =>
        (match.Path.Value.Length, match.Headers?.Count ?? 0, match.Query?.Count ?? 0);

    private List<(HttpRouteMatch Match, Route Route)> BuildRoutes(BoundRoute bound)
    {
        var routes = new List<(HttpRouteMatch, Route)>();
        var hosts = Math.Max(1L, bound.Entry.HostsAt(bound.Listeners[0]).Count());
        foreach (var (index, rule) in (bound.Entry.Rules ?? []).Index())
        {
            var subject = string.Create(
                CultureInfo.InvariantCulture,
                $"rule {index} of the http-route {GoQuote.Quote(bound.Entry.Name)}"
            );
            var requirements = JwtPolicies.Resolve(bound, rule);
            var failure = $"{subject} responds with status 500";
            var action = context.Attempt(failure, () => new ApiRule(context, frontend, rule, subject));
            var served = action is null ? null : context.Attempt(failure, () => BuildServed(action));
            foreach (var match in rule.Matches is { Count: > 0 } matches ? matches : [AllRequests])
            {
                var consequence =
                    requirements.Count > 0 ? "returns 500 for all requests that match no earlier route" : "is left out";
                var condition = context.Attempt(
                    $"a match of {subject} {consequence}",
                    () => BuildCondition(match, context.Budget)
                );
                if (condition is not null || requirements.Count > 0)
                {
                    var made =
                        condition is not null && action is not null && served is not null
                            ? context.Attempt(failure, () => BuildRouted(action, served, condition))
                            : null;
                    foreach (var route in made ?? [ChainRoutes.BuildFailure(condition ?? ChainRoutes.MatchAll())])
                    {
                        context.Budget.Charge(route.CalculateSize());
                        routes.Add((match, route));
                    }
                }
            }

            Route BuildServed(ApiRule action)
            {
                var made = action.BuildRoute(action.Steps);
                action.Budget.Charge(hosts * Math.Max(1, rule.Matches?.Count ?? 0) * made.CalculateSize());
                policies.Guard(made, requirements);
                return made;
            }

            List<Route> BuildRouted(ApiRule action, Route served, RouteMatch condition)
            {
                var routed = new ServiceRouters(context, action, subject).BuildRoutes(condition, hosts);
                foreach (var route in routed)
                {
                    // The routes of a router require the same JWTs as the rule.
                    route.TypedPerFilterConfig.Add(served.TypedPerFilterConfig);
                    action.Budget.Charge(
                        hosts * served.TypedPerFilterConfig.Values.Sum(static it => it.CalculateSize())
                    );
                }

                return [.. routed, BuildMatched(served, condition)];
            }
        }

        return routes;
    }

    /// <summary>
    /// Copies a rule's route for one of its matches. A plain rewrite of the prefix <c>/shop</c> to <c>/</c> would turn
    /// <c>/shop/cart</c> into <c>//cart</c>, so that rewrite uses the pattern of Consul 1.22.
    /// </summary>
    private static Route BuildMatched(Route served, RouteMatch condition)
    {
        var route = new Route(served) { Match = condition };
        if (new NarrowedMatch(condition, route.Route_.PrefixRewrite).DoublesSlash)
        {
            route.Route_.PrefixRewrite = "";
            route.Route_.RegexRewrite = new()
            {
                Pattern = Matchers.Pattern($"^{Matchers.Quoted(condition.Prefix)}(/?)(.*)"),
                Substitution = @"/\2",
            };
        }

        return route;
    }

    /// <exception cref="RenderException">Envoy would reject the match, or it exceeds the budget.</exception>
    public static RouteMatch BuildCondition(HttpRouteMatch match, RenderBudget budget)
    {
        var http = new HttpRequestMatch
        {
            PathExact = match.Path.Match == "exact" ? match.Path.Value : "",
            PathPrefix = match.Path.Match == "prefix" ? match.Path.Value : "",
            PathRegex = match.Path.Match == "regex" ? match.Path.Value : "",
            Methods = match.Method.Length > 0 ? [match.Method] : null,
            Header =
            [
                .. (match.Headers ?? []).Select(static it => new HeaderMatch
                {
                    Name = it.Name,
                    Exact = GetValue(it, "exact"),
                    Prefix = GetValue(it, "prefix"),
                    Suffix = GetValue(it, "suffix"),
                    Regex = GetValue(it, "regex"),
                }),
            ],
            QueryParam =
            [
                .. (match.Query ?? []).Select(static it => new QueryParameterMatch
                {
                    Name = it.Name,
                    Exact = GetValue(it, "exact"),
                    Regex = GetValue(it, "regex"),
                }),
            ],
        };
        return ChainRoutes.BuildMatch(http, budget);

        static string GetValue(NamedValueMatch condition, string kind) =>
            condition.Match == kind ? condition.Value : "";
    }
}
