using Praetor.Proxy.Http;

namespace Praetor.Proxy.Reporting;

/// <summary>Reports each connection and request of one proxy when it has ended: to the log if it has failed, to the metrics, and to access logs.</summary>
/// <param name="service">The name of the sidecar's service or of the gateway, for the labels of metrics.</param>
internal sealed class TrafficReports(string service, ProxyServices services, ProxyLog log)
{
    public void Ended(Traffic traffic, IReadOnlyList<AccessLogFormat> accessLogs)
    {
        if (traffic.Failure is { Cause.Length: > 0 } failure)
        {
            log.Failed(failure.Flag, failure.Cause);
        }

        services.Metrics.Count(SeriesOf(traffic), traffic);
        for (var at = 0; at < accessLogs.Count; at++)
        {
            if (accessLogs[at].LineOf(traffic) is { } line)
            {
                services.AccessLogs.Write(accessLogs[at].Sink, line);
            }
        }
    }

    /// <summary>The status that the client has got; 0 if it has left before.</summary>
    public static int StatusOf(HttpCall call) =>
        !call.Context.Response.HasStarted && call.Failure is null && call.IsAborted
            ? 0
            : call.Context.Response.StatusCode;

    private TrafficSeries SeriesOf(Traffic traffic)
    {
        var downstream = traffic.Downstream;
        var (direction, source, destination) =
            downstream.IsInbound || downstream.Caller.Service.Length > 0
                ? ("inbound", downstream.Caller.Service, downstream.Chain?.Tls?.OwnService ?? service)
                : ("outbound", service, traffic.Cluster?.Destination.Service ?? "");
        return new(
            direction,
            (source, destination),
            traffic is HttpCall call ? StatusOf(call) : null,
            OutcomeOf(traffic)
        );
    }

    private static string OutcomeOf(Traffic traffic) =>
        traffic.Failure switch
        {
            null or { Cause: "" } => "passed",
            { Status: 401 or 403 } => "denied",
            _ => "failed",
        };
}
