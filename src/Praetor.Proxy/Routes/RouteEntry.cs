using Envoy.Config.Route.V3;
using Praetor.Proxy.Http;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Routes;

/// <summary>One weighted destination of a route.</summary>
/// <param name="Request">The changes to the request headers, in order.</param>
/// <param name="Response">The changes to the response headers, in order.</param>
internal sealed record Split(string Cluster, long Weight, HeaderChanges[] Request, HeaderChanges[] Response);

/// <summary>A compiled route, with its match conditions, destinations and policies. Immutable.</summary>
internal sealed class RouteEntry
{
    // As in Envoy.
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(15);

    private const uint FailedStatus = 500;

    private readonly Split[] _splits;
    private readonly long _weightsTotal;

    private RouteEntry(Route route, VirtualHost host, TableContext context)
    {
        var action = route.Route_ ?? new RouteAction();
        (Name, Matches) = (route.Name, CompiledMatchers.Compile(route.Match));
        Filters = route.TypedPerFilterConfig.ToDictionary(
            static it => it.Key,
            it => RequestFilters.ForRoute(it.Value, context)
        );
        Reply = route.Route_ is null ? LocalReply.Direct(route.DirectResponse) : null;
        Timeout = action.Timeout.TimeoutOr(DefaultTimeout);
        IdleTimeout = action.IdleTimeout?.TimeoutOr(default);
        Retries = action.RetryPolicy is { } policy ? new RetryRules(policy) : null;
        (Rewrite, Hashes) = (new RequestRewrite(route.Match, action), new RequestHashes(action.HashPolicy));

        // The less specific level comes later, and so wins.
        HeaderChanges[] request =
        [
            new(route.RequestHeadersToAdd, route.RequestHeadersToRemove),
            new(host.RequestHeadersToAdd, host.RequestHeadersToRemove),
        ];
        HeaderChanges[] response =
        [
            new(route.ResponseHeadersToAdd, route.ResponseHeadersToRemove),
            new(host.ResponseHeadersToAdd, host.ResponseHeadersToRemove),
        ];
        _splits = action.WeightedClusters is not { } weighted
            ? [new Split(action.Cluster, 1, request, response)]
            :
            [
                .. weighted.Clusters.Select(it => new Split(
                    it.Name,
                    it.Weight ?? 0,
                    [new(it.RequestHeadersToAdd, it.RequestHeadersToRemove), .. request],
                    [new(it.ResponseHeadersToAdd, it.ResponseHeadersToRemove), .. response]
                )),
            ];
        _weightsTotal = _splits.Sum(static it => it.Weight) is > 0 and var total
            ? total
            : throw new RejectedResourceException("the weights of a route are all 0");
    }

    public string Name { get; }

    public Func<RequestAttributes, bool> Matches { get; }

    /// <summary>The route's overrides of the listener's filters, by filter name.</summary>
    public IReadOnlyDictionary<string, IRequestFilter> Filters { get; }

    /// <summary>The route's direct response; null if requests are forwarded.</summary>
    public LocalReply? Reply { get; }

    /// <summary>Runs from the end of the request to the end of the response, and includes all retries.</summary>
    public TimeSpan Timeout { get; }

    /// <summary>Whether <see cref="Timeout"/> is longer than the default, or is turned off.</summary>
    public bool AllowsLongRequests => Timeout > DefaultTimeout || Timeout <= TimeSpan.Zero;

    /// <summary>How long no data may be transferred; null to use the listener's idle timeout.</summary>
    public TimeSpan? IdleTimeout { get; }

    public RetryRules? Retries { get; }

    public RequestRewrite Rewrite { get; }

    public RequestHashes Hashes { get; }

    /// <summary>
    /// Compiles a route. An invalid route responds with 500 to the requests that it matches, or to all requests that
    /// reach it if the match itself is invalid. A gateway's routes come from the owners of many services, and one bad
    /// route must not break the others.
    /// </summary>
    public static RouteEntry Compile(Route route, VirtualHost host, TableContext context)
    {
        try
        {
            return new RouteEntry(route, host, context);
        }
        catch (RejectedResourceException failure)
        {
            context.Log.Rejected($"a route of {host.Name}", failure.Message);
        }

        try
        {
            return Failing(route.Match);
        }
        catch (RejectedResourceException)
        {
            // The match is invalid, which has already been logged.
            return Failing(new RouteMatch { Prefix = "/" });
        }

        RouteEntry Failing(RouteMatch match) =>
            new(
                new Route
                {
                    Match = match,
                    DirectResponse = new() { Status = FailedStatus },
                },
                new VirtualHost(),
                context
            );
    }

    public Split ChooseSplit(Random random)
    {
        var (position, at) = (random.NextInt64(_weightsTotal), 0);
        while ((position -= _splits[at].Weight) >= 0)
        {
            at++;
        }

        return _splits[at];
    }
}
