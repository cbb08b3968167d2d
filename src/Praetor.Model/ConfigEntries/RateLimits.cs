using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>Limits the rate of HTTP requests to a service. Consul added it in version 1.17.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RateLimits
{
    /// <summary>
    /// The rate limits that the proxy of each instance enforces separately. A request over the limit gets status 429.
    /// </summary>
    public InstanceRateLimits InstanceLevel { get; init; } = InstanceRateLimits.Empty;
}

/// <summary>The token bucket of one proxy. A request that finds it empty gets the status 429.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record InstanceRateLimits
{
    /// <summary>The average number of requests per second that one instance accepts. The default is no limit.</summary>
    public int RequestsPerSecond { get; init; }

    /// <summary>
    /// The number of requests that may arrive at once. It must not be less than the rate. The default is
    /// <c>RequestsPerSecond</c>.
    /// </summary>
    public int RequestsMaxBurst { get; init; }

    /// <summary>Separate limits for certain paths. The first matching route replaces the instance's limit.</summary>
    public IReadOnlyList<RouteRateLimits>? Routes { get; init; }

    internal string? Fault() =>
        ValidateBucket((RequestsPerSecond, RequestsMaxBurst))
        ?? EntryRules.ValidateFirst(Routes, static (route, at) => EntryRules.After($"Routes[{at}]: ", Validate(route)));

    private static string? Validate(RouteRateLimits route) =>
        route switch
        {
            _ when EntryRules.CountSet(route.PathExact, route.PathPrefix, route.PathRegex) != 1 =>
                "exactly one of PathExact, PathPrefix, or PathRegex is required",
            { PathExact: [not '/', ..] } or { PathPrefix: [not '/', ..] } => "the path must start with '/'",
            { RequestsPerSecond: 0 } => "RequestsPerSecond is required",
            _ => ValidateBucket((route.RequestsPerSecond, route.RequestsMaxBurst)),
        };

    private static string? ValidateBucket((int Rate, int Size) bucket) =>
        bucket switch
        {
            (< 0, _) or (_, < 0) => "RequestsPerSecond and RequestsMaxBurst cannot be negative",
            (_, 0) => null,
            (0, _) => "RequestsPerSecond is required with RequestsMaxBurst",
            _ => bucket.Size < bucket.Rate ? "RequestsMaxBurst cannot be less than RequestsPerSecond" : null,
        };
}

/// <summary>The token bucket for the requests with a path. Exactly one of the three paths is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RouteRateLimits
{
    /// <summary>
    /// Matches this exact path. Set exactly one of <c>PathExact</c>, <c>PathPrefix</c> and <c>PathRegex</c>.
    /// </summary>
    public string PathExact { get; init; } = "";

    /// <inheritdoc cref="Routing.HttpRequestMatch.PathPrefix"/>
    public string PathPrefix { get; init; } = "";

    /// <inheritdoc cref="Routing.HttpRequestMatch.PathRegex"/>
    public string PathRegex { get; init; } = "";

    /// <summary>
    /// The average number of matching requests per second that one instance accepts. This field is required.
    /// </summary>
    public int RequestsPerSecond { get; init; }

    /// <inheritdoc cref="InstanceRateLimits.RequestsMaxBurst"/>
    public int RequestsMaxBurst { get; init; }
}
