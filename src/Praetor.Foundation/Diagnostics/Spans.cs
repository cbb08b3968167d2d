using System.Diagnostics;

namespace Praetor.Foundation.Diagnostics;

/// <summary>
/// The spans of traced requests. A trace begins where a client's request arrives: at the HTTP API and at DNS. Calls
/// between agents carry it on. Where no trace is recorded, everything here returns null. Without a listener it
/// allocates nothing.
/// </summary>
/// <remarks>
/// A span is found through the flow of asynchronous code, so that no part passes it on. Loops that a traced request has
/// started inherit it for as long as they live: what they do after the request has ended belongs to no trace.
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
    /// <param name="name">What is asked for, in few different words.</param>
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

        // A connection's code may run in the flow of an earlier request.
        Activity.Current = null;
        _ = ActivityContext.TryParse(parent, state, isRemote: true, out var context);
        var span = Source.StartActivity(name, ActivityKind.Server, context);
        if (span is { Recorded: false })
        {
            // OpenTelemetry's SDK makes a span also for a request that it does not record. No part should work for that
            // one.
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
