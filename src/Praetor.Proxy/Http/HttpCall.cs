using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Loops;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Tracing;

namespace Praetor.Proxy.Http;

/// <summary>
/// The state of one request in the proxy. Only the request's task changes it, except for <see cref="Reauthorize"/>
/// and <see cref="Shed"/>.
/// </summary>
internal sealed class HttpCall(
    HttpContext context,
    Downstream downstream,
    FilterChainTable chain,
    HttpTable table,
    TimeProvider time
) : Traffic(downstream, time), IDisposable
{
    private volatile string? _denial;
    private long _shedBytes;

    public HttpContext Context => context;

    /// <summary>The filter chain that was current when the request arrived.</summary>
    public FilterChainTable Chain => chain;

    public HttpTable Table => table;

    public RequestAttributes Request { get; set; } = RequestAttributes.None;

    /// <summary>
    /// The request as the intentions saw it, before a route changed it. Null if no RBAC filter has run.
    /// </summary>
    public RequestAttributes? Authorized { get; set; }

    /// <summary>The memory that the request holds; null if nothing accounts for it.</summary>
    public RequestCharge? Charge { get; init; }

    /// <summary>The ID of the client's HTTP/2 stream; 0 for HTTP/1.1.</summary>
    public int StreamId { get; init; }

    /// <summary>The length of the part of the response body that Kestrel is sending.</summary>
    public int UnsentBytes { get; set; }

    /// <summary>The memory that the proxy expects to free by aborting the request; 0 unless it is doing so.</summary>
    public long ShedBytes => Volatile.Read(ref _shedBytes);

    /// <summary>Null if none matches.</summary>
    public RouteEntry? Route { get; set; }

    /// <summary>Whether the last filter has changed the request, and asks to match the routes again.</summary>
    public bool NeedsNewRoute { get; set; }

    /// <summary>The time until the headers of the upstream's response arrived; null if none have.</summary>
    public TimeSpan? TimeToResponse { get; set; }

    /// <summary>Null unless the request is traced.</summary>
    public RequestTrace? Trace { get; set; }

    public bool IsGrpc { get; } =
        context.Request.ContentType is "application/grpc"
        || context.Request.ContentType?.StartsWith("application/grpc+", StringComparison.Ordinal) == true;

    public bool IsWebSocket { get; set; }

    /// <summary>Whether the client speaks gRPC over HTTP/1.1, and needs the status among the headers.</summary>
    public bool IsBridged { get; set; }

    /// <summary>Why the first failed JWT verification failed; null if none has failed.</summary>
    public string? JwtFault { get; set; }

    /// <summary>The <c>Set-Cookie</c> values to add to the response; null for none.</summary>
    public List<string>? NewCookies { get; set; }

    /// <summary>The bandwidth limit for the response; null for no limit.</summary>
    public double? BytesPerSecondMax { get; set; }

    /// <summary>
    /// Cancels the request when the client disconnects, the route's timeout expires, a new intention denies the
    /// request or the proxy needs its memory. The timer does not run until it is restarted.
    /// </summary>
    public ResettableTimeout Deadline { get; } = new(Timeout.InfiniteTimeSpan, time, context.RequestAborted);

    public CancellationToken Aborted => Deadline.Token;

    /// <summary>
    /// Also true in the short time after Kestrel has seen the disconnect and before <see cref="Aborted"/> is cancelled.
    /// </summary>
    public bool IsAborted => Aborted.IsCancellationRequested || context.RequestAborted.IsCancellationRequested;

    /// <summary>Why a changed intention has aborted the running request; null if none has.</summary>
    public string? Denial => _denial;

    /// <summary>
    /// Aborts the request if the intentions of a newer chain deny it. The caller holds the connection's lock, so the
    /// call has not been disposed.
    /// </summary>
    public void Reauthorize(FilterChainTable newer)
    {
        var rules = (newer.Http?.Filters ?? []).Select(static it => it.Filter).OfType<RbacFilter>();
        if (
            Authorized is { } request
            && rules.Select(it => it.Authorize(this, request.WithAllSteps())).OfType<string>().FirstOrDefault()
                is { } denial
        )
        {
            _denial = denial;
            Deadline.Restart(TimeSpan.Zero);
        }
    }

    /// <summary>Aborts the request to free its memory. The caller holds the connection's lock.</summary>
    public void Shed(long bytes)
    {
        Interlocked.Exchange(ref _shedBytes, bytes);
        Deadline.Restart(TimeSpan.Zero);
    }

    /// <summary>Starts the route's timeout, unless the request is already being aborted.</summary>
    public void StartDeadline(TimeSpan timeout)
    {
        Deadline.Restart(timeout);
        if (_denial is not null || ShedBytes > 0)
        {
            Deadline.Restart(TimeSpan.Zero);
        }
    }

    public void Dispose() => Deadline.Dispose();
}
