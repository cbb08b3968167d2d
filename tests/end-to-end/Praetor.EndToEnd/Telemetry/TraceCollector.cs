using System.Collections.Concurrent;
using System.Net;
using Praetor.EndToEnd.Processes;
using Praetor.TestKit.Wire;

namespace Praetor.EndToEnd.Telemetry;

/// <summary>
/// A collector of OpenTelemetry that keeps the spans it gets over HTTP. It responds to everything else with 404.
/// </summary>
internal sealed class TraceCollector : IAsyncDisposable
{
    private readonly HttpListener _listener = new();
    private readonly ConcurrentQueue<CollectedSpan> _spans = [];
    private readonly Task _serving;

    public TraceCollector()
    {
        Address = $"http://127.0.0.1:{Ports.Free()}";
        _listener.Prefixes.Add(Address + "/");
        _listener.Start();
        _serving = ServeAsync();
    }

    /// <summary>The value of <c>OTEL_EXPORTER_OTLP_ENDPOINT</c>.</summary>
    public string Address { get; }

    /// <summary>Waits for the spans of a trace.</summary>
    /// <param name="trace">The trace's ID.</param>
    /// <param name="count">How many there are to be.</param>
    public Task<CollectedSpan[]> WaitForSpansAsync(string trace, int count) =>
        Eventually.HoldsAsync(
            $"{count} spans of trace {trace} arrive",
            () => Task.FromResult(_spans.Where(span => span.Trace == trace).OrderBy(span => span.Began).ToArray()),
            spans => spans.Length >= count
        );

    /// <summary>Waits for a span with a name.</summary>
    public Task<CollectedSpan?> SpanAsync(string name) =>
        Eventually.HoldsAsync(
            $"a span named {name} arrives",
            () => Task.FromResult(_spans.FirstOrDefault(span => span.Name == name)),
            static span => span is not null
        );

    public async ValueTask DisposeAsync()
    {
        _listener.Close();
        await _serving;
    }

    private async Task ServeAsync()
    {
        while (true)
        {
            HttpListenerContext request;
            try
            {
                request = await _listener.GetContextAsync();
            }
            catch (Exception closed) when (closed is HttpListenerException or ObjectDisposedException)
            {
                return;
            }

            var isTraces = request.Request is { HttpMethod: "POST", RawUrl: "/v1/traces" };
            if (isTraces)
            {
                using var body = new MemoryStream();
                await request.Request.InputStream.CopyToAsync(body);
                Read(new ProtobufMessage(body.ToArray()));
            }

            request.Response.StatusCode = isTraces ? 200 : 404;
            request.Response.Close();
        }
    }

    /// <summary>The numbers of fields are those of opentelemetry-proto 1.0.</summary>
    private void Read(ProtobufMessage request)
    {
        var resource = request.Message(1);
        var attributes = ReadTexts(resource.Message(1), 1);
        foreach (
            var span in resource
                .Message(2)
                .List(
                    2,
                    span => new CollectedSpan(
                        attributes["service.instance.id"],
                        Hex(span, 1),
                        Hex(span, 2),
                        Hex(span, 4),
                        span.Text(5),
                        (int)span.Number(6),
                        span.Number(7),
                        span.Number(8),
                        ReadTexts(span, 9)
                    )
                )
        )
        {
            _spans.Enqueue(span);
        }
    }

    private static Dictionary<string, string> ReadTexts(ProtobufMessage message, int field) =>
        message
            .List(
                field,
                static pair =>
                    (
                        Name: pair.Text(1),
                        Value: pair.Message(2).Has(3) ? $"{pair.Message(2).Number(3)}" : pair.Message(2).Text(1)
                    )
            )
            .ToDictionary(static pair => pair.Name, static pair => pair.Value);

    private static string Hex(ProtobufMessage message, int field) => Convert.ToHexStringLower(message.Bytes(field));
}

/// <summary>A span as it arrived. Kinds are 1 internal, 2 server, 3 client; times are nanoseconds.</summary>
internal sealed record CollectedSpan(
    string Node,
    string Trace,
    string Id,
    string Parent,
    string Name,
    int Kind,
    ulong Began,
    ulong Ended,
    IReadOnlyDictionary<string, string> Attributes
);
