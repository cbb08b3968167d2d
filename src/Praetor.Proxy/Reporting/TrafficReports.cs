using Praetor.Model.Proxies;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// Reports each finished connection and request of one proxy to the metrics, the agent and the access logs. It also
/// logs failures.
/// </summary>
/// <param name="service">The name of the sidecar's service or of the gateway, for the labels of metrics.</param>
internal sealed class TrafficReports(string service, CallCounts? calls, ProxyServices services, ProxyLog log)
{
    /// <summary>Tells a drain that an inbound request or TCP connection has begun (1) or has ended (-1).</summary>
    public void ChangeOpen(Traffic traffic, int change)
    {
        if (traffic.Downstream.IsInbound)
        {
            calls?.ChangeOpen(change);
        }
    }

    public void Ended(Traffic traffic, IReadOnlyList<AccessLogFormat> accessLogs)
    {
        if (traffic.Failure is { Cause.Length: > 0 } failure)
        {
            log.Failed(failure.Flag, failure.Cause);
        }

        services.Metrics.Count(IdentifySeries(traffic), traffic);
        CountCall(traffic);
        for (var at = 0; at < accessLogs.Count; at++)
        {
            if (accessLogs[at].FormatLine(traffic) is { } line)
            {
                services.AccessLogs.Write(accessLogs[at].Sink, line);
            }
        }
    }

    /// <summary>
    /// Counts a call for the agent, at most once. A TCP connection is counted when it is established, because it may
    /// last for days.
    /// </summary>
    public void CountCall(Traffic traffic)
    {
        if (calls is null || traffic.IsCounted)
        {
            return;
        }

        traffic.IsCounted = true;
        var outcome = CallEndings.Classify(traffic);
        if (FindSeries(traffic, outcome) is { } series)
        {
            var call = traffic as HttpCall;
            var wait = call?.TimeToResponse ?? call?.Duration;
            var isSlow = call is not null && CallEndings.IsSlow(call, wait ?? default);
            calls.Count(
                series,
                wait,
                CallEndings.DescribeError(traffic, outcome),
                isSlow,
                CallEndings.IsRejected(call)
            );
        }
    }

    /// <summary>Null for traffic that says nothing about a call between services.</summary>
    private CallSeries? FindSeries(Traffic traffic, string outcome)
    {
        var downstream = traffic.Downstream;
        var (caller, tls) = (downstream.Identity, downstream.Chain?.Tls);
        if (caller.Domain is not null && caller.Domain == tls?.OwnDomain)
        {
            // A terminating gateway presents the certificate of the service that the client has called.
            var linked = tls.OwnService == service ? "" : tls.OwnService;
            return new(IsInbound: true, (caller.Service, ""), outcome) { LinkedService = linked };
        }

        // The client has no identity or belongs to a peer, whose names would be mistaken for local services.
        if (downstream.IsInbound)
        {
            return null;
        }

        if (traffic.Cluster is { } cluster)
        {
            return new(IsInbound: false, cluster.Destination.Target ?? ("", ""), outcome);
        }

        if (outcome == CallOutcomes.HandshakeFailed)
        {
            return downstream.HasSentHello ? new(IsInbound: false, ("", ""), outcome) : null;
        }

        // A health check or a port scan names no destination. Malformed requests are not counted either, because any
        // client of a gateway could otherwise raise an alert.
        var namesDestination = traffic is HttpCall || downstream.ServerName?.Length > 0;
        return namesDestination && outcome is CallOutcomes.NoRoute or CallOutcomes.Denied
            ? new(IsInbound: false, ("", ""), outcome)
            : null;
    }

    /// <summary>The status that the client received; 0 if it disconnected first.</summary>
    public static int GetStatus(HttpCall call) =>
        !call.Context.Response.HasStarted && call.Failure is null && call.IsAborted
            ? 0
            : call.Context.Response.StatusCode;

    private TrafficSeries IdentifySeries(Traffic traffic)
    {
        var downstream = traffic.Downstream;
        var (direction, source, destination) =
            downstream.IsInbound || downstream.Identity.Service.Length > 0
                ? ("inbound", downstream.Identity.Service, downstream.Chain?.Tls?.OwnService ?? service)
                : ("outbound", service, traffic.Cluster?.Destination.Service ?? "");
        return new(
            direction,
            (source, destination),
            traffic is HttpCall call ? GetStatus(call) : null,
            CallEndings.ClassifyForOwnMetrics(traffic)
        );
    }
}
