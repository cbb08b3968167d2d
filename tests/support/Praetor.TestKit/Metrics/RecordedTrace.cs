using System.Collections.Concurrent;
using System.Diagnostics;
using Praetor.Foundation;
using Praetor.Foundation.Diagnostics;

namespace Praetor.TestKit.Metrics;

/// <summary>
/// A traced request, for which the test's code works until it is disposed, and the spans that were added to it. From
/// any thread.
/// </summary>
public sealed class RecordedTrace : IDisposable
{
    private readonly ConcurrentQueue<Activity> _ended = [];
    private readonly ActivityListener _listener;
    private readonly Activity _request;

    public RecordedTrace()
    {
        _listener = new ActivityListener
        {
            ShouldListenTo = static source => source.Name == Spans.SourceName,
            Sample = static (ref _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = _ended.Enqueue,
        };
        ActivitySource.AddActivityListener(_listener);
        var request = Spans.Receive("test", parent: null);
        Invariant.Check(request is not null, "A listener makes the request traced.");
        _request = request;
    }

    /// <summary>
    /// The spans that have ended, each with the names of those around it: <c>outer/inner</c>. In the order of their
    /// ends.
    /// </summary>
    public IReadOnlyList<string> Paths =>
        [.. _ended.Where(span => span.TraceId == _request.TraceId).Select(FormatPath)];

    public void Dispose()
    {
        _request.Dispose();
        _listener.Dispose();
    }

    private string FormatPath(Activity span) =>
        span.ParentSpanId == _request.SpanId
        || _ended.FirstOrDefault(it => it.SpanId == span.ParentSpanId) is not { } outer
            ? span.OperationName
            : $"{FormatPath(outer)}/{span.OperationName}";
}
