using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Loops;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Routes;
using Praetor.Proxy.Tracing;

namespace Praetor.Proxy.Http;

/// <summary>
/// One request on its way through the proxy. Its task alone uses it, but for <see cref="Reauthorize"/>.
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

    public HttpContext Context => context;

    /// <summary>The chain that was in force when it arrived.</summary>
    public FilterChainTable Chain => chain;

    public HttpTable Table => table;

    public RequestAttributes Request { get; set; } = RequestAttributes.None;

    /// <summary>
    /// The request as the intentions have seen it, before a route changed it; null if there are none.
    /// </summary>
    public RequestAttributes? Authorized { get; set; }

    /// <summary>Null if none matches.</summary>
    public RouteEntry? Route { get; set; }

    /// <summary>Whether the last filter has changed the request, and asks to match the routes again.</summary>
    public bool NeedsNewRoute { get; set; }

    /// <summary>Null unless the request is traced.</summary>
    public RequestTrace? Trace { get; set; }

    public bool IsGrpc { get; } =
        context.Request.ContentType is "application/grpc"
        || context.Request.ContentType?.StartsWith("application/grpc+", StringComparison.Ordinal) == true;

    public bool IsWebSocket { get; set; }

    /// <summary>Whether the client speaks gRPC over HTTP/1.1, and needs the status among the headers.</summary>
    public bool IsBridged { get; set; }

    /// <summary>Why the first JWT was not accepted; null if none was looked for.</summary>
    public string? JwtFault { get; set; }

    /// <summary>The values of <c>Set-Cookie</c> that the answer gets; null for none.</summary>
    public List<string>? NewCookies { get; set; }

    /// <summary>How fast the answer may be sent; null for any rate.</summary>
    public double? BytesPerSecondMax { get; set; }

    /// <summary>
    /// Ends it when the client leaves, when the route's time is up, and when a new intention denies it. The time runs
    /// once it is restarted.
    /// </summary>
    public ResettableTimeout Deadline { get; } = new(Timeout.InfiniteTimeSpan, time, context.RequestAborted);

    public CancellationToken Aborted => Deadline.Token;

    /// <summary>
    /// Also true in the moment in which Kestrel knows that the client has left, and <see cref="Aborted"/> is not yet
    /// cancelled.
    /// </summary>
    public bool IsAborted => Aborted.IsCancellationRequested || context.RequestAborted.IsCancellationRequested;

    /// <summary>The intention that has ended it on its way; null if none has.</summary>
    public string? Denial => _denial;

    /// <summary>
    /// Ends it if the intentions of a newer chain deny it. Its connection's lock is held, so it has not been disposed.
    /// </summary>
    public void Reauthorize(FilterChainTable newer)
    {
        var rules = (newer.Http?.Filters ?? []).Select(static it => it.Filter).OfType<RbacFilter>();
        if (
            Authorized is { } request
            && rules.Select(it => it.DenialOf(this, request.WithAllSteps())).OfType<string>().FirstOrDefault()
                is { } denial
        )
        {
            _denial = denial;
            Deadline.Restart(TimeSpan.Zero);
        }
    }

    /// <summary>Begins the route's time, unless the request is being ended already.</summary>
    public void StartDeadline(TimeSpan timeout)
    {
        Deadline.Restart(timeout);
        if (_denial is not null)
        {
            Deadline.Restart(TimeSpan.Zero);
        }
    }

    public void Dispose() => Deadline.Dispose();
}
