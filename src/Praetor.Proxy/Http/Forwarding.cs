using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Upstreams;

namespace Praetor.Proxy.Http;

/// <summary>Sends one request along its route, in as many attempts as the route allows.</summary>
internal sealed class Forwarding(HttpCall call, RouteEntry route, UpstreamClient client, TimeProvider time)
{
    /// <summary>
    /// Whether an HTTP/1.1 response closes its connection. This is always true while the request body is incomplete,
    /// because the rest may never be read.
    /// </summary>
    public bool ClosesConnection
    {
        get => field || Body is { HasEnded: false };
        init;
    }

    public HttpCall Call => call;

    public RouteEntry Route => route;

    public Split Split { get; } = route.ChooseSplit(Random.Shared);

    /// <summary>The path and query string that the upstream receives.</summary>
    public string Target { get; } =
        route.Rewrite.RewriteTarget(call.Request) is var target && target.StartsWith('/') ? target : "/" + target;

    /// <summary>Null if the request has no body.</summary>
    public RequestBody? Body { get; private set; }

    /// <summary>
    /// The reply to a call whose <see cref="HttpCall.Aborted"/> is cancelled; null if its client has left.
    /// </summary>
    public static LocalReply? FindAbortReason(HttpCall call)
    {
        if (call.Denial is { } denial)
        {
            return LocalReply.Denied.Because(denial);
        }

        if (call.ShedBytes > 0)
        {
            return LocalReply.ShortOfMemory(call.Downstream, "reset a stream");
        }

        if (call.Deadline.IsOver)
        {
            return LocalReply.TimedOut.Because(
                $"{call.Cluster?.Destination.Description} did not respond within {call.Route?.Timeout.TotalSeconds} s"
            );
        }

        return null;
    }

    /// <summary>
    /// Forwards the request. Returns the proxy's own reply, or null if the client has the upstream's response or has
    /// disconnected.
    /// </summary>
    /// <exception cref="OperationCanceledException">The call is aborted.</exception>
    public async Task<LocalReply?> RunAsync(ProxyTables tables)
    {
        if ((call.Cluster = await tables.FindClusterAsync(Split.Cluster, call.Aborted)) is not { } cluster)
        {
            return LocalReply.NoCluster(Split.Cluster);
        }

        if (!TryChangeFields())
        {
            return new LocalReply(500, "", "").Because(
                $"the headers that a route to {cluster.Destination.Description} adds are too long"
            );
        }

        Prepare(cluster);
        var hash = route.Hashes.Compute(call);
        try
        {
            using var budget = new RetryBudget(route.Retries, cluster, Body);
            while (true)
            {
                if ((call.Host = cluster.Choose(hash, call.Downstream.RedirectedFrom)) is not { } host)
                {
                    return LocalReply.NoHost(cluster);
                }

                var outcome = await AttemptAsync(host, budget);
                switch (outcome.Status)
                {
                    case AttemptStatus.Responded or AttemptStatus.ClientLeft:
                        return null;
                    case AttemptStatus.Failed:
                        return outcome.Reply;
                    case AttemptStatus.Retry:
                        await Task.Delay(
                            RetryRules.PauseBefore(budget.RetriesTaken, Random.Shared),
                            time,
                            call.Aborted
                        );
                        break;
                    case AttemptStatus.Resend:
                        break;
                }

                Body?.Rewind();
                call.Context.Response.Clear();
            }
        }
        finally
        {
            await EndBodyAsync();
        }
    }

    private async ValueTask EndBodyAsync()
    {
        if (Body is not { } body)
        {
            return;
        }

        await body.DisposeAsync();
        if (body is { HasBegun: true, HasEnded: false } && !HttpProtocol.IsHttp2(call.Context.Request.Protocol))
        {
            // A read of the body was cancelled, so Kestrel cannot find the next request.
            call.Downstream.Retire();
        }
    }

    private bool TryChangeFields()
    {
        var request = call.Context.Request;
        if (Target != call.Request.Target)
        {
            request.Headers["x-envoy-original-path"] = call.Request.Target;
        }

        return HeaderChanges.TryApply(Split.Request, request.Headers, call);
    }

    private void Prepare(UpstreamCluster cluster)
    {
        var request = call.Context.Request;

        // As in Envoy, only the idle timeout applies to a WebSocket. The same holds for an upload or a gRPC stream
        // while the proxy waits for the client.
        if (call.IsWebSocket)
        {
            return;
        }

        if (call.Context.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true)
        {
            Body = new RequestBody(request.Body, call, route, ChooseResentLengthMax(cluster));
        }

        call.StartDeadline(route.Timeout);
    }

    private int ChooseResentLengthMax(UpstreamCluster cluster)
    {
        var request = call.Context.Request;
        if (cluster.SpeaksHttp2(HttpProtocol.IsHttp2(request.Protocol)))
        {
            return cluster.Dialer.Tls is null
                ? RequestBody.RefusedByApplicationLengthMax
                : RequestBody.RefusedByProxyLengthMax;
        }

        return OutgoingRequest.IsIdempotent(request.Method) ? RequestBody.SmallLengthMax : 0;
    }

    private async Task<AttemptOutcome> AttemptAsync(Host host, RetryBudget budget)
    {
        var speaksHttp2 = host.Cluster.SpeaksHttp2(HttpProtocol.IsHttp2(call.Context.Request.Protocol));
        using var connection = speaksHttp2 ? null : await host.Cluster.Breaker.AwaitConnectionAsync(call.Aborted);
        using var request = connection?.IsAcquired == false ? null : host.Cluster.Breaker.AdmitRequest();
        if (request?.IsAcquired != true)
        {
            return AttemptOutcome.Failed(
                LocalReply.Overflow.Because(
                    $"{host.Cluster.Destination.Description} has reached its limit of concurrent and pending requests"
                )
            );
        }

        // An HTTP/1.1 request has an upstream connection to itself, which costs as much as the client's connection.
        var charge = speaksHttp2 ? null : call.Charge;
        var cost = host.Cluster.Dialer.Tls is null ? MemoryCosts.HttpConnection : MemoryCosts.HttpsConnection;
        charge?.Add(cost);
        host.Enter();
        try
        {
            await (charge?.Connection.WaitForRoomAsync(hasNewRequests: false) ?? default);
            return await new Attempt(this, host, budget, time).RunAsync(client, speaksHttp2);
        }
        catch (ConnectionClosedException closed)
        {
            return AttemptOutcome.Failed(LocalReply.Overflow.Because(closed.Message));
        }
        finally
        {
            charge?.Add(-cost);
            host.Leave();
        }
    }
}
