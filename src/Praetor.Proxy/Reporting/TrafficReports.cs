using Praetor.Model.Proxies;
using Praetor.Proxy.ExternalAuthorization;
using Praetor.Proxy.Http;
using Praetor.Proxy.Tls;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// Reports each finished connection and request of one proxy to the metrics, the agent and the access logs. It also
/// logs failures.
/// </summary>
/// <param name="service">The name of the sidecar's service or of the gateway, for the labels of metrics.</param>
internal sealed class TrafficReports(string service, CallCounts? calls, ProxyServices services, ProxyLog log)
{
    private readonly HangDetector _hangs = new(services.Time);

    public void Ended(Traffic traffic, IReadOnlyList<AccessLogFormat> accessLogs)
    {
        if (traffic.Failure is { Cause.Length: > 0 } failure)
        {
            log.Failed(failure.Flag, failure.Cause);
        }

        services.Metrics.Count(SeriesOf(traffic), traffic);
        CountCall(traffic);
        for (var at = 0; at < accessLogs.Count; at++)
        {
            if (accessLogs[at].LineOf(traffic) is { } line)
            {
                services.AccessLogs.Write(accessLogs[at].Sink, line);
            }
        }
    }

    /// <summary>
    /// Counts a call between the proxy's service and another service of its mesh, at most once. A TCP connection is
    /// counted when it is established, because it may last for days. A peer's services are omitted, because their names
    /// would be mistaken for local services.
    /// </summary>
    public void CountCall(Traffic traffic)
    {
        if (calls is null || traffic.IsCounted)
        {
            return;
        }

        traffic.IsCounted = true;
        var (caller, tls) = (traffic.Downstream.Identity, traffic.Downstream.Chain?.Tls);
        var outcome = traffic is HttpCall call && GetStatus(call) >= 500 ? CallCount.Failed : OutcomeOf(traffic);
        var duration = traffic is HttpCall ? traffic.Duration : TimeSpan.Zero;
        var error = outcome == CallCount.Failed ? traffic.Failure?.Cause ?? "" : "";
        if (caller.Domain is not null && caller.Domain == tls?.OwnDomain && tls.OwnService == service)
        {
            Count(new(IsInbound: true, (caller.Service, ""), outcome));
        }
        else if (caller == DownstreamIdentity.Anonymous && traffic.Cluster?.Destination.Target is { } target)
        {
            Count(new(IsInbound: false, target, outcome));
        }

        void Count(CallSeries series)
        {
            if (_hangs.Observe(series, duration))
            {
                var destination = series.IsInbound ? service : series.Other.Service;
                error = $"{destination} did not respond before its clients gave up. The application may hang";
                log.Failed("hang", error);
                series = series with { Outcome = CallCount.Failed };
            }

            calls.Count(series, duration, error);
        }
    }

    /// <summary>The status that the client received; 0 if it disconnected first.</summary>
    public static int GetStatus(HttpCall call) =>
        !call.Context.Response.HasStarted && call.Failure is null && call.IsAborted
            ? 0
            : call.Context.Response.StatusCode;

    private TrafficSeries SeriesOf(Traffic traffic)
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
            OutcomeOf(traffic)
        );
    }

    private static string OutcomeOf(Traffic traffic) =>
        traffic.Failure switch
        {
            null when traffic is HttpCall call && GetStatus(call) == 0 => CallCount.Cancelled,
            null or { Cause: "" } => CallCount.Passed,
            { Status: 401 or 403 } or { Flag: Authorizer.DenialFlag } => CallCount.Denied,
            _ => CallCount.Failed,
        };
}
