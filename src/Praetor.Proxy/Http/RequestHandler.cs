using System.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Tracing;
using Praetor.Proxy.Upstreams;

namespace Praetor.Proxy.Http;

/// <summary>
/// Serves the requests of one proxy. It validates and normalizes each request, finds the route, applies the filters,
/// including the intentions, and forwards the request. A request uses the configuration that is current when it
/// arrives, however old its connection is.
/// </summary>
internal sealed class RequestHandler(
    ProxyTables tables,
    TrafficReports reports,
    UpstreamClient client,
    StreamBudget memory,
    TimeProvider time
)
{
    // RFC 9113, section 7. The client may send the request again, for example to another instance.
    private const int RefusedStream = 7;

    private volatile bool _isDraining;

    /// <summary>Creates the spans of requests; null if tracing is off.</summary>
    public ActivitySource? Spans { get; init; }

    /// <summary>Makes later HTTP/1.1 responses tell their clients to use a new connection.</summary>
    public void Drain() => _isDraining = true;

    public async Task ServeAsync(HttpContext context, Downstream downstream)
    {
        if (downstream.Chain is not { Http: { } table } chain)
        {
            throw new InvalidOperationException("A connection with HTTP has a chain without.");
        }

        downstream.HasSentRequest = true;
        using var call = new HttpCall(context, downstream, chain, table, time)
        {
            Charge = downstream.Charge is { } charge ? new RequestCharge(charge, memory.Connections) : null,
            StreamId = context.Features.Get<IHttp2StreamIdFeature>()?.StreamId ?? 0,
        };
        if (call is { StreamId: > 0, Charge.Connection: var connection } && !memory.TryAdmit(connection))
        {
            Refuse(call);
            return;
        }

        var streamCharge = call.StreamId > 0 ? call.Charge : null;
        if (table.Logs.Count > 0)
        {
            context.Response.Body = new ResponseBody(context.Response.Body, call, time);
        }

        var responding = Task.CompletedTask;
        reports.ChangeOpen(call, 1);
        try
        {
            streamCharge?.Add(StreamBudget.AdmissionBytes);
            if ((call.Failure = await RunAsync(call)) is { } reply)
            {
                responding = RespondAsync(call, reply);
            }
        }
        finally
        {
            reports.ChangeOpen(call, -1);
            downstream.Forget(call);
            streamCharge?.Add(-StreamBudget.AdmissionBytes);
            memory.End(call);
            reports.Ended(call, table.Logs);
            call.Trace?.End();
            DropFields(call);
        }

        await responding;
    }

    private void Refuse(HttpCall call)
    {
        call.Failure = LocalReply.ShortOfMemory(call.Downstream, "refused a new stream");

        // Only the metrics and the access log see this status.
        call.Context.Response.StatusCode = call.Failure.Status;
        reports.Ended(call, call.Table.Logs);
        DropFields(call);
        call.Context.Features.GetRequiredFeature<IHttpResetFeature>().Reset(RefusedStream);
    }

    /// <summary>
    /// Frees the request headers. An HTTP/2 client can compress 60 KiB of headers into 30 bytes, and keep the stream
    /// open by not reading the response. A cluster's limits do not count rejected or finished requests, so they do not
    /// bound this memory.
    /// </summary>
    private static void DropFields(HttpCall call)
    {
        if (HttpProtocol.IsHttp2(call.Context.Request.Protocol))
        {
            // Clear() would keep the values of well-known headers for the next request.
            var headers = call.Context.Request.Headers;
            headers.Keys.ToList().ForEach(name => headers.Remove(name));
            call.Authorized = null;
            call.Request.RepeatedHeaders?.Clear();
        }
    }

    private async Task<LocalReply?> RunAsync(HttpCall call)
    {
        try
        {
            var malformed = IncomingRequest.Prepare(call);
            call.Trace = Spans is null ? null : RequestTrace.Begin(Spans, call);
            var rejection = malformed ?? await FilterAsync(call);
            if (call.Request.HasUsedRegex)
            {
                call.Table.UsesRegex = true;
            }

            if (rejection is not null)
            {
                return rejection;
            }

            if (call.Route is not { Reply: null } route)
            {
                return call.Route?.Reply
                    ?? LocalReply.NoRoute.Because(
                        $"no route of {call.Downstream.Listener} matches a request for the host {call.Request.Headers.Host}"
                    );
            }

            if (call.BytesPerSecondMax is not null && call.Context.Response.Body is not ResponseBody)
            {
                call.Context.Response.Body = new ResponseBody(call.Context.Response.Body, call, time);
            }

            call.Downstream.Watch(call, call.Chain);
            call.Trace?.BeginForwarding();
            return await new Forwarding(call, route, client, time) { ClosesConnection = _isDraining }.RunAsync(tables);
        }
        catch (OperationCanceledException) when (call.Aborted.IsCancellationRequested)
        {
            return Forwarding.FindAbortReason(call);
        }
    }

    private async ValueTask<LocalReply?> FilterAsync(HttpCall call)
    {
        var table = call.Table;
        if (table.UsesRegex)
        {
            await Task.Yield();
        }

        var routes = table.RoutesName is { } named ? await tables.FindRoutesAsync(named, call.Aborted) : table.Routes;
        var reply = FindRoute(call, routes);
        for (var at = 0; reply is null && at < table.Filters.Length; at++)
        {
            var (name, filter) = table.Filters[at];
            reply = await (call.Route?.Filters.GetValueOrDefault(name) ?? filter).ApplyAsync(call);
            if (call.NeedsNewRoute)
            {
                reply ??= FindRoute(call, routes);
            }
        }

        return reply;
    }

    private static LocalReply? FindRoute(HttpCall call, RouteTable? routes)
    {
        call.NeedsNewRoute = false;
        call.Route = routes?.Find(call.Request);
        return call.Request.IsTooCostly
            ? LocalReply.Malformed.Because("the regular expressions of the routes take too long for a request")
            : null;
    }

    private static Task RespondAsync(HttpCall call, LocalReply reply)
    {
        if (!call.Context.Response.HasStarted)
        {
            return reply.WriteAsync(call);
        }

        // A gRPC client sees a reset as INTERNAL, and retries only UNAVAILABLE.
        if (
            reply.IsConnectionLost
            && call is { IsGrpc: true, Context.Response.ContentLength: null }
            && call.Context.Features.Get<IHttpResponseTrailersFeature>()?.Trailers is { IsReadOnly: false } trailers
        )
        {
            reply.WriteGrpcStatus(trailers);
            return Task.CompletedTask;
        }

        // Abort, so that the client does not mistake the partial response for a complete one.
        call.Context.Abort();
        return Task.CompletedTask;
    }
}
