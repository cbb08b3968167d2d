using Praetor.Model.Proxies;
using Praetor.Proxy.ExternalAuthorization;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Reporting;

/// <summary>Decides which of the <see cref="CallOutcomes"/> a request or a TCP connection has.</summary>
internal static class CallEndings
{
    // A client that leaves sooner has not waited for the destination. For example, it has sent a hedged request.
    private static readonly TimeSpan WaitMin = TimeSpan.FromMilliseconds(100);

    // Routes time out after 15 seconds by default. A request can wait this long only if an operator has allowed that.
    private static readonly TimeSpan LongPollMin = TimeSpan.FromSeconds(20);

    // A response without a length that lasts this long is a stream. Streams normally end with a timeout or a restart.
    private static readonly TimeSpan StreamMin = TimeSpan.FromSeconds(5);

    public static string Classify(Traffic traffic)
    {
        if (traffic is not HttpCall call)
        {
            return ClassifyReply(traffic.Failure);
        }

        var status = TrafficReports.GetStatus(call);
        if (status == 0 && call.TimeToResponse is null)
        {
            var waited = call.Duration;
            return waited >= WaitMin && waited < LongPollMin ? CallOutcomes.Abandoned : CallOutcomes.Cancelled;
        }

        var outcome = call.Failure is null || IsStream(call) ? CallOutcomes.Passed : ClassifyReply(call.Failure);
        return outcome == CallOutcomes.Passed && status >= 500 ? CallOutcomes.Failed : outcome;
    }

    /// <summary>The proxy's own metrics have the status as a label, and therefore need only four outcomes.</summary>
    public static string ClassifyForOwnMetrics(Traffic traffic)
    {
        if (traffic is HttpCall call && TrafficReports.GetStatus(call) == 0)
        {
            return CallOutcomes.Cancelled;
        }

        var outcome = ClassifyReply(traffic.Failure);
        return outcome is CallOutcomes.Passed or CallOutcomes.Denied ? outcome : CallOutcomes.Failed;
    }

    /// <summary>Returns why the proxy counts a call as a failure, or an empty string.</summary>
    public static string DescribeError(Traffic traffic, string outcome) =>
        outcome switch
        {
            CallOutcomes.Failed or CallOutcomes.Timeout or CallOutcomes.NoRoute or CallOutcomes.HandshakeFailed =>
                traffic.Failure?.Cause ?? "",
            CallOutcomes.Abandoned when traffic.Host is { } host =>
                $"{host.Cluster.Destination.Description} at {host.Name} did not respond before the client gave up",
            CallOutcomes.Abandoned => "the client gave up before the proxy had forwarded the request",
            _ => "",
        };

    /// <summary>An operator who has raised the timeout of a route expects slow responses.</summary>
    public static bool IsSlow(HttpCall call, TimeSpan wait) =>
        wait > CallCount.SlowTimeMin && call.Route is { AllowsLongRequests: false };

    /// <summary>
    /// The source's proxy sees the denials and rate limits of the destination's proxy as ordinary responses. They are fast,
    /// so they would make the service look faster than it is.
    /// </summary>
    public static bool IsRejected(HttpCall? call) =>
        call is not null && TrafficReports.GetStatus(call) is 401 or 403 or 429;

    private static bool IsStream(HttpCall call) =>
        call.Context.Response.ContentLength is null && call.Duration - call.TimeToResponse >= StreamMin;

    private static string ClassifyReply(LocalReply? reply) =>
        reply switch
        {
            null or { Cause: "" } => CallOutcomes.Passed,
            { Status: 401 or 403 } or { Flag: Authorizer.DenialFlag } => CallOutcomes.Denied,
            { Flag: "NR" or "NC" } => CallOutcomes.NoRoute,
            { IsHandshakeFailure: true } => CallOutcomes.HandshakeFailed,
            { IsTimeout: true } => CallOutcomes.Timeout,
            _ => CallOutcomes.Failed,
        };
}
