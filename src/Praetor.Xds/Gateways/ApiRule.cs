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
internal static class ApiRule
{
    /// <summary>
    /// The cost of a weighted cluster, or of one header change in it. Services and their splits multiply, so each item
    /// is charged when it is created.
    /// </summary>
    private const int BytesPerItem = 128;

    /// <summary>
    /// Returns a route that matches all requests. The filters of a single service override the rule's filters. With
    /// several services, only their header changes apply.
    /// </summary>
    /// <exception cref="RenderException">The gateway cannot reach one of the services.</exception>
    public static Route BuildRoute(
        RenderContext context,
        Frontend frontend,
        HttpRouteRule rule,
        string subject,
        RenderBudget budget
    )
    {
        // Start the queries for all services before any of them can throw.
        var backends = (rule.Services ?? []).Select(it => (Service: it, Backend: frontend.Reach(it.Name))).ToList();
        var steps = backends.ConvertAll(static it => BuildStep(it.Service, it.Backend));
        var own = steps is [var only] ? only.Service : HttpRouteService.Empty;
        if (
            steps.Count > 1
            && steps.Exists(static it =>
                it.Service.Filters is not { UrlRewrite: null, RetryFilter: null, TimeoutFilter: null }
            )
        )
        {
            context.Note($"{subject} has several services, so their own rewrites, retries and timeouts are ignored");
        }

        budget.ThrowIfUsedUp();
        var action = steps switch
        {
            [] => throw new RenderException("it has no service"),
            [var step] => ChainRoutes.BuildAction(step.Chain, step.Node),
            _ => BuildSplit(steps, budget),
        };
        return BuildRoute(action, rule, own);
    }

    /// <summary>Creates a route for all requests with the filters of a rule and of one of its services.</summary>
    /// <exception cref="RenderException">Envoy would reject the route.</exception>
    public static Route BuildRoute(RouteAction action, HttpRouteRule rule, HttpRouteService own)
    {
        var retries = own.Filters.RetryFilter ?? rule.Filters.RetryFilter ?? RetryFilter.Empty;
        var timeouts = own.Filters.TimeoutFilter ?? rule.Filters.TimeoutFilter ?? TimeoutFilter.Empty;
        var destination = new ServiceRouteDestination
        {
            PrefixRewrite = (own.Filters.UrlRewrite ?? rule.Filters.UrlRewrite)?.Path ?? "",
            RequestTimeout = timeouts.RequestTimeout,
            IdleTimeout = timeouts.IdleTimeout,
            NumRetries = retries.NumRetries,
            RetryOn = retries.RetryOn,
            RetryOnStatusCodes = retries.RetryOnStatusCodes,
            RetryOnConnectFailure = retries.RetryOnConnectFailure,
            RequestHeaders = Joined([.. rule.Filters.Headers ?? [], .. own.Filters.Headers ?? []]),
            ResponseHeaders = Joined([.. rule.ResponseFilters.Headers ?? [], .. own.ResponseFilters.Headers ?? []]),
        };
        return ChainRoutes.BuildRoute(ChainRoutes.MatchAll(), action, destination);
    }

    /// <summary>
    /// As in Consul, the service's router is skipped: its last route leads to the service's own splitter or resolver.
    /// </summary>
    private static Step BuildStep(HttpRouteService service, Backend? backend)
    {
        var chain =
            backend?.Chain ?? throw new RenderException($"the service {GoQuote.Quote(service.Name)} cannot be reached");
        var start = chain.GetNode(chain.StartNode);
        return new Step(service, chain, start.Routes is [.., var last] ? chain.GetNode(last.NextNode) : start);
    }

    /// <summary>
    /// Splits requests across the rule's services. A service's own splitter is flattened in the same way as a nested
    /// splitter.
    /// </summary>
    private static RouteAction BuildSplit(List<Step> steps, RenderBudget budget)
    {
        var total = steps.Sum(static it => (long)Math.Max(it.Service.Weight, 1));
        var shares = new List<Share>();
        foreach (var (service, chain, node) in steps)
        {
            var weight = (float)Math.Max(service.Weight, 1) / total * 100;
            var (request, response) = (
                Joined(service.Filters.Headers ?? []),
                Joined(service.ResponseFilters.Headers ?? [])
            );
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

        var hashed = steps.Find(static it =>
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
    private sealed record Step(HttpRouteService Service, DiscoveryChain Chain, ChainNode Node);
}
