using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Praetor.Foundation.Diagnostics;
using Praetor.Platform.Network;
using Praetor.TestKit.Metrics;
using Praetor.TestKit.Wire;
using Xunit;

namespace Praetor.Platform.Tests.Network;

public sealed class SpanExportTests : IDisposable
{
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private readonly TcpListener _collector = new(IPAddress.Loopback, 0);
    private readonly TaskCompletionSource<string> _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Measurements _measured = new();
    private readonly SpanExport _export;

    public SpanExportTests()
    {
        _collector.Start();
        _export = new SpanExport(
            new SpanCollector(new Uri($"http://{_collector.LocalEndpoint}/in")),
            new SortedList<string, string> { ["service.name"] = "consul" },
            _measured,
            reason => _failure.TrySetResult(reason)
        );
    }

    public void Dispose()
    {
        _collector.Dispose();
        _export.Dispose();
        _measured.Dispose();
        _deadline.Dispose();
    }

    /// <summary>The numbers of fields are those of opentelemetry-proto 1.0.</summary>
    [Fact]
    public async Task Spans_are_sent_with_their_resource()
    {
        using (var span = Receive(flags: "01"))
        {
            Assert.NotNull(span);
            span.SetTag("http.response.status_code", 500);
            span.SetStatus(ActivityStatusCode.Error, "No cluster leader");
        }

        using var connection = await _collector.AcceptSocketAsync(_deadline.Token);
        var request = new ProtobufMessage(await ReadRequestAsync(connection));

        var attribute = request.Message(1).Message(1).Message(1);
        Assert.Equal(("service.name", "consul"), (attribute.Text(1), attribute.Message(2).Text(1)));
        var sent = request.Message(1).Message(2).Message(2);
        Assert.Equal(("GET", 2UL, 500UL), (sent.Text(5), sent.Number(6), sent.Message(9).Message(2).Number(3)));
        Assert.Equal("00f067aa0ba902b7", Convert.ToHexStringLower(sent.Bytes(4)));
        Assert.Equal(("No cluster leader", 2UL), (sent.Message(15).Text(2), sent.Message(15).Number(3)));
    }

    [Fact]
    public void Unsampled_request_makes_no_span()
    {
        Assert.Null(Receive(flags: "00"));
        Assert.Null(Activity.Current);
        Assert.Null(Spans.Begin("raft.propose"));
    }

    [Fact]
    public async Task Spans_above_the_limit_are_dropped_and_counted()
    {
        // The collector does not respond to the first request, so the queue is not emptied again.
        Receive(flags: "01")?.Dispose();
        using var connection = await _collector.AcceptSocketAsync(_deadline.Token);

        for (var number = 0; number < 4100; number++)
        {
            Receive(flags: "01")?.Dispose();
        }

        Assert.Equal(4, _measured["praetor.traces.dropped"]);
    }

    [Fact]
    public async Task Rejection_is_reported_without_reading_its_body()
    {
        Receive(flags: "01")?.Dispose();
        using var connection = await _collector.AcceptSocketAsync(_deadline.Token);
        await ReadRequestAsync(connection);
        await connection.SendAsync(
            "HTTP/1.1 503 Busy\r\nContent-Length: 3000000000\r\n\r\n"u8.ToArray(),
            _deadline.Token
        );

        Assert.Equal(
            $"POST http://{_collector.LocalEndpoint}/in: status 503",
            await _failure.Task.WaitAsync(_deadline.Token)
        );
    }

    [Fact]
    public async Task Collector_that_is_gone_is_reported()
    {
        _collector.Stop();
        Receive(flags: "01")?.Dispose();

        Assert.Contains("refused", await _failure.Task.WaitAsync(_deadline.Token), StringComparison.Ordinal);
    }

    private static Activity? Receive(string flags) =>
        Spans.Receive("GET", $"00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-{flags}");

    /// <returns>The body.</returns>
    private async Task<byte[]> ReadRequestAsync(Socket connection)
    {
        const string Length = "Content-Length: ";
        using var reader = new StreamReader(new NetworkStream(connection), Encoding.Latin1);
        Assert.Equal("POST /in HTTP/1.1", await reader.ReadLineAsync(_deadline.Token));
        char[] body = [];
        while (await reader.ReadLineAsync(_deadline.Token) is { Length: > 0 } header)
        {
            if (header.StartsWith(Length, StringComparison.Ordinal))
            {
                body = new char[int.Parse(header.AsSpan(Length.Length))];
            }
        }

        await reader.ReadBlockAsync(body, _deadline.Token);
        return Encoding.Latin1.GetBytes(body);
    }
}
