using System.Runtime.InteropServices;
using Envoy.Config.Route.V3;
using Praetor.Model.ConfigEntries.Gateways;

namespace Praetor.Xds.Gateways;

/// <summary>
/// How often a gateway repeats the routes of a service, whose owner chooses their size. The service's <see cref="BackendPart"/> is charged for
/// the copies, so that it fails or is left out before the whole gateway becomes too large.
/// </summary>
/// <param name="OfAll">Copies of all routes beyond the first: one for each further port of an ingress gateway.</param>
/// <param name="OfLast">Copies of the last route, which is all that the rules of an api gateway use.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct RouteCopies(long OfAll, long OfLast)
{
    // The gateway makes, groups and encodes a copy, and then sends it. So a service gets some 2 MiB, or 13,000 usual routes.
    private const int CostPerByte = 4;

    // The shortest weighted cluster, at two bytes for a character.
    private const int SplitBytesMin = 128;

    /// <summary>For each service of these routes: a copy for each match of its rules, under each host name.</summary>
    public static Dictionary<string, RouteCopies> Of(IEnumerable<BoundRoute> routes) =>
        (
            from route in routes
            let hosts = route.Entry.HostsAt(route.Listeners[0]).Count()
            from rule in route.Entry.Rules ?? []
            from service in rule.Services ?? []
            group WeightOf(service, rule) * Math.Max(1, hosts) * Math.Max(1, rule.Matches?.Count ?? 0) by service.Name
        ).ToDictionary(
            static it => it.Key,
            static it => new RouteCopies(OfAll: 0, OfLast: it.Sum()),
            StringComparer.Ordinal
        );

    /// <summary>In bytes, with the routes themselves.</summary>
    public long CostOf(IReadOnlyList<Route> routes)
    {
        var all = routes.Sum(static it => (long)it.CalculateSize());
        var last = routes is [.., var route]
            ? ((long)CostPerByte * route.CalculateSize()) + (ApiRule.BytesPerItem * ItemsOf(route))
            : 0;
        return all + (CostPerByte * OfAll * all) + (Math.Min(OfLast, int.MaxValue) * last);
    }

    private static long ItemsOf(Route route) =>
        route.Route_.WeightedClusters?.Clusters.Sum(static it =>
            1L
            + it.RequestHeadersToAdd.Count
            + it.RequestHeadersToRemove.Count
            + it.ResponseHeadersToAdd.Count
            + it.ResponseHeadersToRemove.Count
        ) ?? 0;

    /// <summary>In a rule with several services, each split of a service repeats the changes of headers that the rule has for it.</summary>
    private static long WeightOf(HttpRouteService service, HttpRouteRule rule) =>
        rule.Services is [_]
            ? 1
            : 1
                + (
                    (service.Filters.Headers ?? [])
                        .Concat(service.ResponseFilters.Headers ?? [])
                        .Sum(static it => it.HeapBytes()) / SplitBytesMin
                );
}
