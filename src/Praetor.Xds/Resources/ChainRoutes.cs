using System.Globalization;
using Envoy.Config.Core.V3;
using Envoy.Config.Route.V3;
using Envoy.Type.Matcher.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using RetryPolicy = Envoy.Config.Route.V3.RetryPolicy;

namespace Praetor.Xds.Resources;

/// <summary>One weighted share of a route's requests.</summary>
/// <param name="Cluster">The destination cluster.</param>
/// <param name="Weight">In percent.</param>
/// <param name="Definition">The split that defines the header changes.</param>
internal sealed record Share(string Cluster, float Weight, ServiceSplit? Definition);

/// <summary>Translates an HTTP discovery chain into Envoy routes.</summary>
internal static class ChainRoutes
{
    private const uint WeightsTotal = 10_000;

    /// <summary>
    /// Returns valid routes in the order in which they are tried. A route with an invalid action returns status 500, and a
    /// route with an invalid match is left out. If the routes are too large together, all requests get status 500.
    /// </summary>
    public static List<Route> Build(RenderContext context, DiscoveryChain chain)
    {
        // Each route repeats the splitter that it leads to, so a small chain can exceed this budget.
        var budget = new RenderBudget(SizeLimits.Proxies.UpstreamBytes);
        var start = chain.GetNode(chain.StartNode);
        var subject = $"the routes of {GoQuote.Quote(chain.ServiceName)}";
        var routes = new List<Route>();
        foreach (var (index, step) in (start.Routes ?? [BuildOnlyRoute(chain, start)]).Index())
        {
            var name = string.Create(CultureInfo.InvariantCulture, $"{subject}: route {index}");
            var match = context.Attempt(
                $"{name} is left out",
                () => BuildMatch(step.Definition?.Match?.Http ?? HttpRequestMatch.Empty, budget)
            );
            if (match is not null)
            {
                var destination = step.Definition?.Destination ?? ServiceRouteDestination.Empty;
                var route = context.Attempt(
                    $"{name} responds with status 500",
                    () => BuildRoute(match, BuildAction(chain, chain.GetNode(step.NextNode)), destination)
                );
                routes.Add(route ?? BuildFailure(match));
                budget.Spend(routes[^1].CalculateSize());
            }

            if (budget.IsUsedUp)
            {
                context.Note($"{subject} are too large, so all requests get status 500");
                return [BuildFailure(MatchAll())];
            }
        }

        return routes;
    }

    /// <summary>Creates the match of all requests.</summary>
    public static RouteMatch MatchAll() => new() { Prefix = "/" };

    /// <summary>Creates the route that replaces a faulty route. It responds with status 500.</summary>
    public static Route BuildFailure(RouteMatch match) =>
        new()
        {
            Match = match,
            DirectResponse = new() { Status = 500 },
        };

    /// <summary>A configuration with one virtual host for all domains.</summary>
    public static RouteConfiguration ForAllHosts(string name, string hostName, IEnumerable<Route> routes) =>
        new()
        {
            Name = name,
            VirtualHosts =
            {
                new VirtualHost
                {
                    Name = hostName,
                    Domains = { "*" },
                    Routes = { routes },
                },
            },
        };

    /// <summary>
    /// Whether Envoy rejects a route configuration that names a missing cluster. Consul 1.16 always enables this check.
    /// </summary>
    public static bool ValidatesClusters(RenderContext context) =>
        MeshIdentity.FindMesh(context)?.ValidateClusters ?? true;

    /// <summary>The route of all requests to one cluster.</summary>
    public static Route ToCluster(string cluster) =>
        new()
        {
            Match = MatchAll(),
            Route_ = new RouteAction { Cluster = cluster },
        };

    /// <summary>
    /// Returns the appended headers and then the replaced ones. Each group is sorted by name, so that the encoding is
    /// deterministic.
    /// </summary>
    /// <exception cref="RenderException">A value has an invalid format operator.</exception>
    public static IEnumerable<HeaderValueOption> HeadersToAdd(HeaderChanges? changes) =>
        Headers(changes?.Add, appends: true).Concat(Headers(changes?.Set, appends: false));

    /// <summary>A chain without a router sends all requests to its first node.</summary>
    private static ChainRoute BuildOnlyRoute(DiscoveryChain chain, ChainNode start) =>
        new()
        {
            Definition = new()
            {
                Destination = new() { RequestTimeout = start.Resolver?.RequestTimeout ?? GoDuration.Zero },
            },
            NextNode = chain.StartNode,
        };

    /// <summary>
    /// Creates a route with the destination's rewrite, timeouts, retries and header changes. It modifies <c>action</c>.
    /// </summary>
    /// <exception cref="RenderException">Envoy would reject the route.</exception>
    public static Route BuildRoute(RouteMatch match, RouteAction action, ServiceRouteDestination destination)
    {
        action.PrefixRewrite = destination.PrefixRewrite;
        action.Timeout = ToTimeout(destination.RequestTimeout);
        action.IdleTimeout = ToTimeout(destination.IdleTimeout);
        action.RetryPolicy = BuildRetries(destination);
        var route = new Route
        {
            Match = match,
            Route_ = action,
            RequestHeadersToAdd = { HeadersToAdd(destination.RequestHeaders) },
            RequestHeadersToRemove = { destination.RequestHeaders?.Remove ?? [] },
            ResponseHeadersToAdd = { HeadersToAdd(destination.ResponseHeaders) },
            ResponseHeadersToRemove = { destination.ResponseHeaders?.Remove ?? [] },
        };
        return EnvoyRules.Checked(route);
    }

    /// <summary>
    /// Zero selects Envoy's default. A negative duration disables the timeout, which Envoy expresses as zero.
    /// </summary>
    public static Duration? ToTimeout(GoDuration time) => time < GoDuration.Zero ? new Duration() : time.IfPositive();

    /// <exception cref="RenderException">Envoy would reject the match, or it exceeds the budget.</exception>
    public static RouteMatch BuildMatch(HttpRequestMatch http, RenderBudget budget)
    {
        RouteMatch match = http switch
        {
            { PathExact.Length: > 0 } => new() { Path = http.PathExact },
            { PathPrefix.Length: > 0 } => new() { Prefix = http.PathPrefix },
            { PathRegex.Length: > 0 } => new() { SafeRegex = Matchers.UsersPattern(http.PathRegex, budget) },
            _ => new() { Prefix = "/" },
        };
        match.CaseSensitive = http.CaseInsensitive ? false : null;
        match.Headers.Add(Matchers.BuildHeaders(http.Header, http.Methods, budget));
        match.QueryParameters.Add((http.QueryParam ?? []).Select(parameter => BuildParameter(parameter, budget)));
        return EnvoyRules.Checked(match);
    }

    private static QueryParameterMatcher BuildParameter(QueryParameterMatch parameter, RenderBudget budget) =>
        parameter switch
        {
            { Exact.Length: > 0 } => new()
            {
                Name = parameter.Name,
                StringMatch = new StringMatcher { Exact = parameter.Exact },
            },
            { Regex.Length: > 0 } => new()
            {
                Name = parameter.Name,
                StringMatch = new StringMatcher { SafeRegex = Matchers.UsersPattern(parameter.Regex, budget) },
            },
            _ => new() { Name = parameter.Name, PresentMatch = true },
        };

    /// <summary>Sends requests to a splitter or a resolver.</summary>
    public static RouteAction BuildAction(DiscoveryChain chain, ChainNode node)
    {
        RouteAction action = node.Splits is { Count: > 0 }
            ? new() { WeightedClusters = BuildSplits([.. ListShares(chain, node)]) }
            : new() { Cluster = chain.GetCluster(node) };
        action.HashPolicy.Add(BuildHashPolicies(node.LoadBalancer));
        return action;
    }

    /// <summary>The splits of a splitter; for a resolver, one share of all requests.</summary>
    public static IEnumerable<Share> ListShares(DiscoveryChain chain, ChainNode node) =>
        node.Splits is { Count: > 0 } splits
            ? splits.Select(it => new Share(chain.GetCluster(chain.GetNode(it.NextNode)), it.Weight, it.Definition))
            : [new Share(chain.GetCluster(node), 100, null)];

    /// <summary>Returns the cluster with the largest weight in the first route that matches all requests.</summary>
    public static string FindDefaultCluster(DiscoveryChain chain)
    {
        var start = chain.GetNode(chain.StartNode);
        var route = start.Routes?.FirstOrDefault(static it =>
            it.Definition?.Match?.Http
                is null
                    or {
                        PathExact: "",
                        PathPrefix: "" or "/",
                        PathRegex: "",
                        Header: null or [],
                        QueryParam: null or [],
                        Methods: null or []
                    }
        );
        return ListShares(chain, route is null ? start : chain.GetNode(route.NextNode))
            .OrderByDescending(static it => it.Weight)
            .First()
            .Cluster;
    }

    /// <summary>Returns a route's hash policies. The list is empty unless the load balancer is hash-based.</summary>
    public static IEnumerable<RouteAction.Types.HashPolicy> BuildHashPolicies(LoadBalancer? balancer) =>
        balancer?.IsHashBased() == true
            ? (balancer.HashPolicies ?? []).Select(BuildHashPolicy).OfType<RouteAction.Types.HashPolicy>()
            : [];

    public static WeightedCluster BuildSplits(IReadOnlyList<Share> splits)
    {
        // Uses 32-bit floats and truncates, as in Consul. A single weight may be negative or above 100.
        var weights = splits.Select(static split => Math.Clamp((long)(split.Weight * 100f), 0, WeightsTotal)).ToArray();

        // Correct the rounding error. A shortfall goes to the first split that should get requests, and an excess is
        // taken from the first splits.
        var missing = WeightsTotal - weights.Sum();
        var first = splits.Index().FirstOrDefault(static it => it.Item.Weight > 0).Index;
        for (var at = first; missing != 0; at++)
        {
            var change = Math.Max(missing, -weights[at]);
            (weights[at], missing) = (weights[at] + change, missing - change);
        }

        return new WeightedCluster
        {
            TotalWeight = WeightsTotal,
            Clusters =
            {
                splits.Select(
                    (split, at) =>
                        new WeightedCluster.Types.ClusterWeight
                        {
                            Name = split.Cluster,
                            Weight = (uint)weights[at],
                            RequestHeadersToAdd = { HeadersToAdd(split.Definition?.RequestHeaders) },
                            RequestHeadersToRemove = { split.Definition?.RequestHeaders?.Remove ?? [] },
                            ResponseHeadersToAdd = { HeadersToAdd(split.Definition?.ResponseHeaders) },
                            ResponseHeadersToRemove = { split.Definition?.ResponseHeaders?.Remove ?? [] },
                        }
                ),
            },
        };
    }

    private static RouteAction.Types.HashPolicy? BuildHashPolicy(HashPolicy policy)
    {
        var cookie = policy.CookieConfig;
        RouteAction.Types.HashPolicy? hash = policy switch
        {
            { SourceIP: true } => new() { ConnectionProperties = new() { SourceIp = true } },
            { Field: "header" } => new() { Header = new() { HeaderName = policy.FieldValue } },
            { Field: "query_parameter" } => new() { QueryParameter = new() { Name = policy.FieldValue } },
            { Field: "cookie" } => new()
            {
                Cookie = new()
                {
                    Name = policy.FieldValue,
                    Path = cookie?.Path ?? "",
                    Ttl = cookie is { Session: true } ? GoDuration.Zero.ToDuration() : cookie?.Ttl.IfPositive(),
                },
            },
            _ => null,
        };
        hash?.Terminal = policy.Terminal;
        return hash;
    }

    private static RetryPolicy? BuildRetries(ServiceRouteDestination destination)
    {
        List<string> conditions = [.. destination.RetryOn ?? []];
        if (destination.RetryOnConnectFailure && !conditions.Contains("connect-failure"))
        {
            conditions.Add("connect-failure");
        }

        if (destination.RetryOnStatusCodes is { Count: > 0 })
        {
            conditions.Add("retriable-status-codes");
        }

        return conditions.Count == 0 && destination.NumRetries == 0
            ? null
            : new RetryPolicy
            {
                RetryOn = string.Join(',', conditions),
                NumRetries = destination.NumRetries > 0 ? destination.NumRetries : null,
                RetriableStatusCodes = { destination.RetryOnStatusCodes ?? [] },
            };
    }

    private static IEnumerable<HeaderValueOption> Headers(IReadOnlyDictionary<string, string>? headers, bool appends) =>
        headers
            ?.OrderBy(static it => it.Key, StringComparer.Ordinal)
            .Select(it => new HeaderValueOption
            {
                Header = new HeaderValue
                {
                    Key = it.Key,
                    Value = FormatOperators.Checked(EnvoyFormats.Confined(it.Value)),
                },
                Append = appends,
            })
        ?? [];
}
