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
    /// Returns the counts that the catalog allows a proxy to report, because an agent's token covers only its node. One
    /// end of each count is the proxy's own service, or a service that is linked to the proxy's terminating gateway.
    /// </summary>
    /// <param name="proxy">What the agent reports.</param>
    /// <param name="registered">The proxy's registration in the catalog.</param>
    /// <param name="isLinked">Whether a terminating gateway with the proxy's service name serves a service.</param>
    public static List<CallCount> Filter(ProxyStatus proxy, NodeService? registered, Func<string, bool> isLinked)
    {
        var counts = (proxy.Traffic ?? []).Where(static it => it.IsValid());
        var own = counts.Where(static it => it.LinkedService.Length == 0);
        var allowed = registered?.Kind switch
        {
            // A sidecar's other calls without a destination are the passthrough traffic of a transparent proxy, and the
            // calls to peers and prepared queries. Their sum would mean nothing.
            ServiceKinds.ConnectProxy when proxy.Service == registered.Proxy.DestinationServiceName => own.Where(
                static it => it.Service.Length > 0 || it.Failure == CallOutcomes.NoRoute
            ),
            ServiceKinds.IngressGateway
            or ServiceKinds.ApiGateway
            or ServiceKinds.MeshGateway when proxy.Service == registered.Service => own,
            ServiceKinds.TerminatingGateway when proxy.Service == registered.Service => counts.Where(it =>
                it is { IsInbound: true, LinkedService.Length: > 0 } && isLinked(it.LinkedService)
            ),
            _ => [],
        };
        return [.. allowed];
    }

    public static (string Source, string Destination) GetEnds(ProxyStatus proxy, CallCount count)
    {
        var own = count.LinkedService.Length > 0 ? count.LinkedService : proxy.Service;
        return count.IsInbound ? (count.Service, own) : (own, count.Service);
    }

    /// <summary>Sums the counts that <see cref="Filter"/> has returned.</summary>
    public static List<EdgeTraffic> SumByEdge(
        IEnumerable<ProxyStatus> proxies,
        Authorizer permissions,
        DateTimeOffset now
    ) =>
        [
            .. from proxy in proxies
            from count in proxy.Traffic ?? []
            group Readable(count, proxy, permissions) by (
                Ends: GetEnds(proxy, count),
                Unrouted: CallOutcomes.IsUnrouted(count.Failure) ? count.Failure : ""
            ) into edge
            where permissions.CanReadTraffic(edge.Key.Ends)
            select Sum(edge, now) with
            {
                Source = edge.Key.Ends.Source,
                Destination = edge.Key.Ends.Destination,
                Unrouted = edge.Key.Unrouted,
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
    /// unless a proxy is Envoy or the call does not arrive. A call has therefore failed if either hop has failed.
    /// Denials come only from the destination, because the source sees just a status or a closed connection.
    /// </summary>
    private static EdgeTraffic Sum(IEnumerable<CallCount> counts, DateTimeOffset now)
    {
        var ends = counts.ToLookup(static it => it.IsInbound);
        var (inbound, outbound) = (ends[true].ToLookup(static it => it.Outcome == CallOutcomes.Denied), ends[false]);
        var error = counts
            .Where(it => it.LastError.Length > 0 && now.ToUnixTimeSeconds() - it.LastSeconds <= ErrorSecondsMax)
            .MaxBy(static it => it.LastSeconds);
        var passed = counts.Where(static it => it.Outcome == CallOutcomes.Passed).ToList();

        // Only the source knows whether the timeout of its route has been raised.
        // Timeouts are rare, so they also count in an interval that had none.
        var timed = (outbound.Any() ? outbound : ends[true])
            .Where(static it => it.Rate > 0 || it.Failure == CallOutcomes.Timeout)
            .ToList();
        return new EdgeTraffic
        {
            Rate = ends.Max(GetRate),
            FailedRate = ends.Max(static end => GetRate(end.Where(static it => it.Outcome == CallOutcomes.Failed))),
            DeniedRate = GetRate(inbound[true]),
            IsUnconfirmed = GetRate(ends[true]) == 0 && ComputeMeanMilliseconds(outbound) is null,
            LastCall = FindLastCall(counts, now),
            LastError = error?.LastError ?? "",
            LastCallFailed =
                error is not null
                && !counts.Any(it => it.Outcome == CallOutcomes.Passed && it.LastSeconds >= error.LastSeconds),
            MeanMilliseconds = ComputeMeanMilliseconds(outbound) ?? ComputeMeanMilliseconds(ends[true]) ?? 0,
            RecentRequests = timed.Sum(static it => it.RecentRequests),
            RecentSlowRequests = timed.Sum(static it => it.RecentSlowRequests),
            HasOnlyConnections = passed.MaxBy(static it => it.LastSeconds) is { Buckets: null },
            Allowed = SumHits([.. inbound[false]], now),
            Denied = SumHits([.. inbound[true]], now),
            Subsets =
            [
                .. outbound
                    .GroupBy(static it => it.Subset, StringComparer.Ordinal)
                    .OrderBy(static it => it.Key, StringComparer.Ordinal)
                    .Select(static it => new SubsetRate
                    {
                        Name = it.Key,
                        Rate = GetRate(it),
                        FailedRate = GetRate(it.Where(static count => count.Outcome == CallOutcomes.Failed)),
                    }),
            ],
        };
    }

    /// <summary>
    /// Omits cancelled requests, because consumers treat every call that has not failed as a success.
    /// </summary>
    private static double GetRate(IEnumerable<CallCount> counts) =>
        Math.Round(counts.Where(static it => it.Outcome != CallOutcomes.Cancelled).Sum(static it => it.Rate), 2);

    /// <summary>Weights each proxy's mean by its rate. Null if no count has a duration, as with TCP.</summary>
    private static double? ComputeMeanMilliseconds(IEnumerable<CallCount> counts)
    {
        var timed = counts.Where(static it => it is { Rate: > 0, Milliseconds: > 0 }).ToList();
        return timed.Count == 0
            ? null
            : Math.Round(timed.Sum(static it => it.Rate * it.Milliseconds) / timed.Sum(static it => it.Rate), 2);
    }

    private static IntentionHits? SumHits(List<CallCount> counts, DateTimeOffset now) =>
        counts.Count == 0
            ? null
            : new IntentionHits { Count = counts.Sum(static it => it.Total), Last = FindLastCall(counts, now) };

    private static GoTime FindLastCall(IEnumerable<CallCount> counts, DateTimeOffset now) =>
        GoTime.From(
            DateTimeOffset.FromUnixTimeSeconds(
                Math.Min(counts.Max(static it => it.LastSeconds), now.ToUnixTimeSeconds())
            )
        );
}
