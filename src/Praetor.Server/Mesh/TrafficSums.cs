using Praetor.Acl.Authorizer;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Server.Mesh;

/// <summary>Validates the traffic counts that proxies report, and sums them for each pair of services. Pure.</summary>
internal static class TrafficSums
{
    // How long an error is shown. This gives an operator who sees a call fail time to run `praetor status`.
    private const long ErrorSecondsMax = 120;

    /// <summary>
    /// Whether the catalog confirms the service that a proxy reports, because an agent's token covers only its node.
    /// Mesh and terminating gateways are excluded, because they carry the calls of other services.
    /// </summary>
    public static bool MayReport(ProxyStatus proxy, NodeService? registered) =>
        registered?.Kind switch
        {
            ServiceKinds.ConnectProxy => proxy.Service == registered.Proxy.DestinationServiceName,
            ServiceKinds.IngressGateway or ServiceKinds.ApiGateway => proxy.Service == registered.Service,
            _ => false,
        };

    public static List<EdgeTraffic> Of(IEnumerable<ProxyStatus> proxies, Authorizer permissions, DateTimeOffset now) =>
        [
            .. from proxy in proxies
            where permissions.CanReadService(proxy.Service)
            from count in proxy.Traffic ?? []
            where count.IsValid()
            group Readable(count, proxy, permissions) by (
                Source: count.IsInbound ? count.Service : proxy.Service,
                Destination: count.IsInbound ? proxy.Service : count.Service
            ) into edge
            where permissions.CanReadTraffic(edge.Key)
            select Sum(edge, now) with
            {
                Source = edge.Key.Source,
                Destination = edge.Key.Destination,
            },
        ];

    /// <summary>
    /// Hides the error from callers who may not read the proxy. The error is a log line that contains the addresses of
    /// instances.
    /// </summary>
    private static CallCount Readable(CallCount count, ProxyStatus proxy, Authorizer permissions) =>
        count.LastError.Length == 0 || permissions.CanReadProxy(proxy, proxy.Node)
            ? count
            : count with
            {
                LastError = "(hidden, because the ACL token lacks agent:read or node:read)",
            };

    /// <summary>
    /// Combines the counts from the source and the destination by taking the larger count. Both proxies count a call,
    /// unless a proxy is Envoy or the call does not arrive. Denials come only from the destination, because the source
    /// sees just a status or a closed connection.
    /// </summary>
    private static EdgeTraffic Sum(IEnumerable<CallCount> counts, DateTimeOffset now)
    {
        var ends = counts.ToLookup(static it => it.IsInbound);
        var (inbound, outbound) = (ends[true].ToLookup(static it => it.Outcome == CallCount.Denied), ends[false]);
        var error = counts
            .Where(it => it.LastError.Length > 0 && now.ToUnixTimeSeconds() - it.LastSeconds <= ErrorSecondsMax)
            .MaxBy(static it => it.LastSeconds);
        return new EdgeTraffic
        {
            Rate = ends.Max(GetRate),
            FailedRate = ends.Max(static end => GetRate(end.Where(static it => it.Outcome == CallCount.Failed))),
            DeniedRate = GetRate(inbound[true]),
            LastError = error?.LastError ?? "",
            LastCallFailed =
                error is not null
                && !counts.Any(it => it.Outcome == CallCount.Passed && it.LastSeconds >= error.LastSeconds),
            MeanMilliseconds = MeanMillisecondsOf(outbound) ?? MeanMillisecondsOf(ends[true]) ?? 0,
            Allowed = HitsOf([.. inbound[false]], now),
            Denied = HitsOf([.. inbound[true]], now),
            Subsets =
            [
                .. outbound
                    .GroupBy(static it => it.Subset, StringComparer.Ordinal)
                    .OrderBy(static it => it.Key, StringComparer.Ordinal)
                    .Select(static it => new SubsetRate
                    {
                        Name = it.Key,
                        Rate = GetRate(it),
                        FailedRate = GetRate(it.Where(static count => count.Outcome == CallCount.Failed)),
                    }),
            ],
        };
    }

    /// <summary>
    /// Omits cancelled requests, because consumers treat every call that has not failed as a success.
    /// </summary>
    private static double GetRate(IEnumerable<CallCount> counts) =>
        Math.Round(counts.Where(static it => it.Outcome != CallCount.Cancelled).Sum(static it => it.Rate), 2);

    /// <summary>Weights each proxy's mean by its rate. Null if no count has a duration, as with TCP.</summary>
    private static double? MeanMillisecondsOf(IEnumerable<CallCount> counts)
    {
        var timed = counts.Where(static it => it is { Rate: > 0, Milliseconds: > 0 }).ToList();
        return timed.Count == 0
            ? null
            : Math.Round(timed.Sum(static it => it.Rate * it.Milliseconds) / timed.Sum(static it => it.Rate), 2);
    }

    private static IntentionHits? HitsOf(List<CallCount> counts, DateTimeOffset now) =>
        counts.Count == 0
            ? null
            : new IntentionHits
            {
                Count = counts.Sum(static it => it.Total),
                Last = GoTime.From(
                    DateTimeOffset.FromUnixTimeSeconds(
                        Math.Min(counts.Max(static it => it.LastSeconds), now.ToUnixTimeSeconds())
                    )
                ),
            };
}
