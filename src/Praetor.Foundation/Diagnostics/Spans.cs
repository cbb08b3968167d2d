using System.Diagnostics;

namespace Praetor.Foundation.Diagnostics;

/// <summary>
/// Creates the spans of traced requests. A trace starts at the HTTP API or at DNS, and calls between agents propagate
/// it. If no trace is recorded, no span is returned. Without a listener, nothing is allocated.
/// </summary>
/// <remarks>
/// The current span flows with the execution context, so no code has to pass it. A loop that a traced request starts
/// inherits the span, but the loop's work after the end of the request is not traced.
/// </remarks>
public static class Spans
{
    /// <summary>The name of the source, by which a listener finds the spans.</summary>
    public const string SourceName = "praetor";

    private static readonly ActivitySource Source = new(SourceName);

    /// <summary>Whether anything listens to spans.</summary>
    public static bool AreWanted => Source.HasListeners();

    /// <summary>The traced request that the calling code works for; null if there is none.</summary>
    public static Activity? Current => Activity.Current is { IsStopped: false } span ? span : null;

    /// <summary>Begins the span of a request that has arrived. The caller disposes it in the same method.</summary>
    /// <param name="name">The name of the operation. It must have few distinct values.</param>
    /// <param name="parent">
    /// The span of the client, as in W3C's <c>traceparent</c> header; anything else begins a new trace.
    /// </param>
    /// <param name="state">W3C's <c>tracestate</c> header.</param>
    public static Activity? Receive(string name, string? parent, string? state = null)
    {
        if (!AreWanted)
        {
            return null;
        }

        // The connection may still have the execution context of an earlier request.
        Activity.Current = null;
        _ = ActivityContext.TryParse(parent, state, isRemote: true, out var context);
        var span = Source.StartActivity(name, ActivityKind.Server, context);
        if (span is { Recorded: false })
        {
            // The OpenTelemetry SDK also creates a span for a request that it does not record. Dropping that span saves
            // the work of tracing.
            span.Dispose();
            return null;
        }

        return span;
    }

    /// <summary>
    /// Begins a span within that of the current request; null if that is not traced. The caller disposes it in the same
    /// method.
    /// </summary>
    public static Activity? Begin(string name, ActivityKind kind = ActivityKind.Internal) =>
        Current is null ? null : Source.StartActivity(name, kind);

    /// <summary>Adds a span that has ended already to the current request, if that is traced.</summary>
    public static void Add(string name, DateTimeOffset began, DateTimeOffset ended)
    {
        if (Current is not null)
        {
            using var span = Source.StartActivity(ActivityKind.Internal, startTime: began, name: name);
            span?.SetEndTime(ended.UtcDateTime);
        }
    }
}
