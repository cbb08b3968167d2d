using System.Globalization;
using Envoy.Config.Route.V3;
using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>Combines one match of an <c>http-route</c> rule with the routers of the rule's services.</summary>
/// <remarks>
/// Envoy chooses a route before it chooses a weighted cluster. Each combination of the routers' routes therefore needs
/// its own route. In lexicographic order, the first combination that matches has the first matching route of each router.
/// </remarks>
internal sealed class ServiceRouters(RenderContext context, ApiRule rule, string subject)
{
    // What it costs to try one combination, even if it yields no route.
    private const int BytesPerTry = 128;

    /// <summary>Returns the routes that precede the rule's own route. There are none if no service has a router.</summary>
    /// <param name="copies">How often the gateway repeats each route.</param>
    /// <exception cref="RenderException">The routes exceed the rule's budget.</exception>
    public List<Route> BuildRoutes(RouteMatch condition, long copies)
    {
        var combinations = new NarrowedMatch(condition, rule.PrefixRewrite)
            .SplitAtSlash()
            .Select(it => new Combination(it, rule.Steps))
            .ToList();
        for (var at = 0; at < rule.Steps.Count; at++)
        {
            var chain = rule.Steps[at].Chain;
            if (chain.GetNode(chain.StartNode).Routes is { Count: > 1 } routes)
            {
                combinations = [.. combinations.SelectMany(it => Branch(it, at, routes))];
            }
        }

        return [.. combinations.Where(it => it.Steps != rule.Steps).Select(it => BuildRoute(it, copies))];
    }

    /// <summary>The last route of a chain's router takes all other requests, and leaves the combination as it is.</summary>
    private IEnumerable<Combination> Branch(Combination before, int stepAt, IReadOnlyList<ChainRoute> routes)
    {
        var step = before.Steps[stepAt];
        foreach (var (index, route) in routes.SkipLast(1).Index())
        {
            rule.Budget.Charge(BytesPerTry + before.Match.Match.CalculateSize() + (IntPtr.Size * before.Steps.Count));
            var name = string.Create(
                CultureInfo.InvariantCulture,
                $"{subject}: route {index} of the service-router {GoQuote.Quote(step.Service.Name)}"
            );
            var destination = route.Definition?.Destination ?? ServiceRouteDestination.Empty;
            var rewrite = before.Steps.Count == 1 ? destination.PrefixRewrite : "";
            var match = context.Attempt(
                $"{name} is left out",
                () =>
                    before.Match.Narrow(
                        ChainRoutes.BuildMatch(route.Definition?.Match?.Http ?? HttpRequestMatch.Empty, rule.Budget),
                        rewrite,
                        rule.Budget
                    )
            );
            if (match is null)
            {
                continue;
            }

            if (before.Steps.Count > 1 && (destination.PrefixRewrite.Length > 0 || ApiRule.HasPolicies(destination)))
            {
                context.Note($"{name} loses its rewrite, retries and timeouts, because the rule has several services");
            }

            var steps = before.Steps.ToList();
            steps[stepAt] = step with { Node = step.Chain.GetNode(route.NextNode), Destination = destination };
            yield return new(match, steps);
        }

        yield return before;
    }

    private Route BuildRoute(Combination combination, long copies)
    {
        var (match, steps) = combination;
        var route = context.Attempt(
            $"{subject}: a route of a service-router responds with status 500",
            () =>
            {
                var made = rule.BuildRoute(steps);
                made.Match = match.Match;
                made.Route_.PrefixRewrite = match.PrefixRewrite;
                made.Route_.RegexRewrite = match.RegexRewrite;
                return EnvoyRules.Checked(made);
            }
        );
        route ??= ChainRoutes.BuildFailure(match.Match);
        rule.Budget.Charge(copies * route.CalculateSize());
        return route;
    }

    private sealed record Combination(NarrowedMatch Match, IReadOnlyList<ApiRule.Step> Steps);
}
