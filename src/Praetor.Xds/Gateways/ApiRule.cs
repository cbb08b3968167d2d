using Envoy.Config.Route.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Translates the action of an <c>http-route</c> rule, treating the rule like a router's route to a splitter.
/// </summary>
internal sealed class ApiRule
{
    /// <summary>
    /// The cost of a weighted cluster, or of one header change in it. Services and their splits multiply, so each item
    /// is charged when it is created.
    /// </summary>
    private const int BytesPerItem = 128;

    private readonly HttpRouteRule _rule;

    // The filters of a single service override the rule's filters. With several services, this field is null, and only
    // their header changes apply.
    private readonly HttpRouteService? _only;

    /// <exception cref="RenderException">The gateway cannot reach a service that should get requests.</exception>
    public ApiRule(RenderContext context, Frontend frontend, HttpRouteRule rule, string subject)
    {
        var services = rule.Services ?? [];
        _rule = rule;
        _only = services is [var only] ? only : null;
        Budget = frontend.GetOrAddRouteBudget(services.Select(static it => it.Name));

        // Start the queries for all services before any of them can throw.
        var backends = services.Select(it => (Service: it, Backend: frontend.Reach(it.Name))).ToList();
        Steps =
        [
            .. backends
                .Zip(rule.ListWeights())
                .Where(static it => it.Second > 0)
                .Select(static it => BuildStep(it.First.Service with { Weight = it.Second }, it.First.Backend)),
        ];
        if (
            _only is null
            && services.Any(static it => it.Filters is not { UrlRewrite: null, RetryFilter: null, TimeoutFilter: null })
        )
        {
            context.Note($"{subject} has several services, so their own rewrites, retries and timeouts are ignored");
        }
    }

    /// <summary>Pays for all routes of the rule.</summary>
    public RenderBudget Budget { get; }

    /// <summary>The services that get requests, each with the node for the requests that its router does not select.</summary>
    public IReadOnlyList<Step> Steps { get; }

    /// <summary>The path of the rule's <c>URLRewrite</c>; empty for none.</summary>
    public string PrefixRewrite => (_only?.Filters.UrlRewrite ?? _rule.Filters.UrlRewrite)?.Path ?? "";

    /// <summary>Whether a route of a router has retries or timeouts.</summary>
    public static bool HasPolicies(ServiceRouteDestination it) =>
        it.RequestTimeout != GoDuration.Zero
        || it.IdleTimeout != GoDuration.Zero
        || it is { NumRetries: > 0 } or { RetryOnConnectFailure: true }
        || it is { RetryOn.Count: > 0 } or { RetryOnStatusCodes.Count: > 0 };

    /// <summary>Returns a route that matches all requests.</summary>
    /// <param name="steps"><see cref="Steps"/>, or the nodes to which routers send the requests instead.</param>
    /// <exception cref="RenderException">Envoy would reject the route, or it exceeds the budget.</exception>
    public Route BuildRoute(IReadOnlyList<Step> steps)
    {
        Budget.ThrowIfUsedUp();
        if (_only is not null)
        {
            return BuildRoute(
                ChainRoutes.BuildAction(steps[0].Chain, steps[0].Node),
                _rule,
                _only,
                steps[0].Destination
            );
        }

        // The weighted clusters have the routers' header changes.
        var routed = steps switch
        {
            [] => throw new RenderException("it has no service"),
            [var step] => step.Destination with { RequestHeaders = null, ResponseHeaders = null },
            _ => null,
        };
        return BuildRoute(BuildSplit(steps, Budget), _rule, HttpRouteService.Empty, routed);
    }

    /// <summary>Creates a route for all requests with the filters of a rule and of one of its services.</summary>
    /// <param name="routed">
    /// The settings of a router's route. Its retries and timeouts apply where the rule has none. It changes the
    /// headers of a request after the rule, and those of a response before the rule.
    /// </param>
    /// <exception cref="RenderException">Envoy would reject the route.</exception>
    public static Route BuildRoute(
        RouteAction action,
        HttpRouteRule rule,
        HttpRouteService own,
        ServiceRouteDestination? routed = null
    )
    {
        routed ??= ServiceRouteDestination.Empty;
        var timeouts = own.Filters.TimeoutFilter ?? rule.Filters.TimeoutFilter ?? TimeoutFilter.Empty;
        var request = Joined([.. rule.Filters.Headers ?? [], .. own.Filters.Headers ?? []]);
        var response = Joined([.. rule.ResponseFilters.Headers ?? [], .. own.ResponseFilters.Headers ?? []]);
        var destination = routed with
        {
            PrefixRewrite = (own.Filters.UrlRewrite ?? rule.Filters.UrlRewrite)?.Path ?? "",
            RequestTimeout =
                timeouts.RequestTimeout == GoDuration.Zero ? routed.RequestTimeout : timeouts.RequestTimeout,
            IdleTimeout = timeouts.IdleTimeout == GoDuration.Zero ? routed.IdleTimeout : timeouts.IdleTimeout,
            RequestHeaders = HeaderMerge.Merge((request, routed.RequestHeaders)),
            ResponseHeaders = HeaderMerge.Merge((routed.ResponseHeaders, response)),
        };
        if ((own.Filters.RetryFilter ?? rule.Filters.RetryFilter) is { } retries)
        {
            destination = destination with
            {
                NumRetries = retries.NumRetries,
                RetryOn = retries.RetryOn,
                RetryOnStatusCodes = retries.RetryOnStatusCodes,
                RetryOnConnectFailure = retries.RetryOnConnectFailure,
            };
        }

        return ChainRoutes.BuildRoute(ChainRoutes.MatchAll(), action, destination);
    }

    /// <summary>The last route of a router leads to the service's own splitter or resolver.</summary>
    private static Step BuildStep(HttpRouteService service, Backend? backend)
    {
        var chain =
            backend?.Chain ?? throw new RenderException($"the service {GoQuote.Quote(service.Name)} cannot be reached");
        var start = chain.GetNode(chain.StartNode);
        var node = start.Routes is [.., var last] ? chain.GetNode(last.NextNode) : start;
        return new Step(service, chain, node, ServiceRouteDestination.Empty);
    }

    /// <summary>
    /// Splits requests across the rule's services. A service's own splitter is flattened in the same way as a nested
    /// splitter.
    /// </summary>
    private static RouteAction BuildSplit(IReadOnlyList<Step> steps, RenderBudget budget)
    {
        var total = steps.Sum(static it => (long)it.Service.Weight);
        var shares = new List<Share>();
        foreach (var (service, chain, node, routed) in steps)
        {
            var weight = (float)service.Weight / total * 100;
            var request = HeaderMerge.Merge((Joined(service.Filters.Headers ?? []), routed.RequestHeaders));
            var response = HeaderMerge.Merge((routed.ResponseHeaders, Joined(service.ResponseFilters.Headers ?? [])));
            foreach (var inner in ChainRoutes.ListShares(chain, node))
            {
                var both = new ServiceSplit
                {
                    RequestHeaders = HeaderMerge.Merge((request, inner.Definition?.RequestHeaders)),
                    ResponseHeaders = HeaderMerge.Merge((inner.Definition?.ResponseHeaders, response)),
                };
                budget.Charge(
                    BytesPerItem * (1L + CountChanges(both.RequestHeaders) + CountChanges(both.ResponseHeaders))
                );
                shares.Add(
                    new Share(
                        inner.Cluster,
                        node.Splits is null ? weight : ServiceSplit.Rounded(weight * inner.Weight / 100),
                        both
                    )
                );
            }
        }

        var hashed = steps.FirstOrDefault(static it =>
            it.Node.Resolver is not null && it.Node.LoadBalancer?.IsHashBased() == true
        );
        return new RouteAction
        {
            WeightedClusters = ChainRoutes.BuildSplits(shares),
            HashPolicy = { ChainRoutes.BuildHashPolicies(hashed?.Node.LoadBalancer) },
        };

        static int CountChanges(HeaderChanges? changes) =>
            (changes?.Add?.Count ?? 0) + (changes?.Set?.Count ?? 0) + (changes?.Remove?.Count ?? 0);
    }

    /// <summary>
    /// Merges the filters, and the last change of a header wins. Merging halves recursively avoids quadratic time.
    /// </summary>
    private static HeaderChanges? Joined(IReadOnlyList<HttpHeaderFilter> filters) =>
        filters switch
        {
            [] => null,
            [var only] => new HeaderChanges
            {
                Add = only.Add,
                Set = only.Set,
                Remove = only.Remove,
            },
            _ => HeaderMerge.Merge(
                (Joined([.. filters.Take(filters.Count / 2)]), Joined([.. filters.Skip(filters.Count / 2)]))
            ),
        };

    /// <summary>A service of the rule, with the splitter or resolver of its chain at which requests arrive.</summary>
    /// <param name="Destination">The settings of the router's route that leads to the node.</param>
    internal sealed record Step(
        HttpRouteService Service,
        DiscoveryChain Chain,
        ChainNode Node,
        ServiceRouteDestination Destination
    );
}
