using Envoy.Config.Core.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Http.LocalRatelimit.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Sidecars;

/// <summary>The rate limits of a public listener. They are shared and must not be changed.</summary>
/// <param name="Filters">The rate limit filter, or an empty list if there is no limit.</param>
/// <param name="Routes">The routes that have their own token bucket. They have no action yet.</param>
internal sealed record Buckets(IReadOnlyList<HttpFilter> Filters, IReadOnlyList<Route> Routes)
{
    public static Buckets None { get; } = new([], []);

    /// <summary>
    /// Returns the rate-limited routes with the action of <c>last</c>, followed by <c>last</c> itself.
    /// </summary>
    public IEnumerable<Route> Before(Route last) =>
        Routes.Select(it => new Route(it) { Route_ = last.Route_ }).Append(last);
}

/// <summary>
/// Reads the <c>RateLimits</c> of a service's defaults. This is a separate node, so that an invalid limit does not
/// delay the intentions.
/// </summary>
internal sealed record RequestLimits(string Service) : Derived<Buckets>
{
    private const string FilterName = "envoy.filters.http.local_ratelimit";
    private const string StatPrefix = "public_listener";

    public override string Subject => $"the rate limits of {GoQuote.Quote(Service)}";

    public override bool IsCommon => true;

    protected override Buckets? Render(RenderContext context)
    {
        if (
            context.Read(new EntriesQuery(ConfigEntryKinds.ServiceDefaults, Service)) is not [var entry, ..]
            || entry.As<ServiceDefaults>().RateLimits?.InstanceLevel is not { } limits
            || limits is { RequestsPerSecond: <= 0, Routes: null or [] }
        )
        {
            return Buckets.None;
        }

        var routes = new List<Route>();
        foreach (var limit in limits.Routes ?? [])
        {
            try
            {
                routes.Add(BuildRoute(limit, context.Budget));
            }
            catch (RenderException fault)
            {
                context.LeaveOut($"{Subject}: a route is left out", fault);
            }
        }

        var filter = BuildBucket((limits.RequestsPerSecond, limits.RequestsMaxBurst));
        return new Buckets([ListenerStyle.CreateHttpFilter(FilterName, filter)], routes);
    }

    protected override bool IsSameValue(Buckets before, Buckets after) =>
        before.Filters.SequenceEqual(after.Filters) && before.Routes.SequenceEqual(after.Routes);

    /// <exception cref="RenderException">Envoy would reject the route.</exception>
    public static Route BuildRoute(RouteRateLimits limit, RenderBudget budget)
    {
        RouteMatch match = limit switch
        {
            { PathExact.Length: > 0 } => new() { Path = limit.PathExact },
            { PathRegex.Length: > 0 } => new() { SafeRegex = Matchers.UsersPattern(limit.PathRegex, budget) },
            _ => new() { Prefix = limit.PathPrefix },
        };
        var route = new Route
        {
            Match = EnvoyRules.Checked(match),
            TypedPerFilterConfig =
            {
                [FilterName] = Basics.Pack(BuildBucket((limit.RequestsPerSecond, limit.RequestsMaxBurst))),
            },
        };
        budget.Charge(route.CalculateSize());
        return route;
    }

    /// <summary>Creates a rate limit. If the rate is unset, only routes with their own rate are limited.</summary>
    private static LocalRateLimit BuildBucket((int Rate, int Burst) limit) =>
        limit.Rate <= 0
            ? new() { StatPrefix = StatPrefix }
            : new()
            {
                StatPrefix = StatPrefix,
                TokenBucket = new()
                {
                    MaxTokens = (uint)Math.Max(limit.Rate, limit.Burst),
                    TokensPerFill = (uint)limit.Rate,
                    FillInterval = GoDuration.FromSeconds(1).ToDuration(),
                },
                FilterEnabled = Always(),
                FilterEnforced = Always(),
            };

    /// <summary>By default, Envoy applies the filter to 0% of the requests.</summary>
    private static RuntimeFractionalPercent Always() => new() { DefaultValue = new() { Numerator = 100 } };
}
