using System.Text.Json;
using System.Threading.Channels;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Grpc;

/// <summary>
/// A subscription made with Google's gRPC library: the program of tests/end-to-end/go-partner, which PRAETOR_GO_PARTNER names.
/// </summary>
internal sealed class GoSubscription : IAsyncDisposable
{
    private const string Method = "/subscribe.StateChangeSubscription/Subscribe";

    private readonly Channel<JsonElement> _lines = Channel.CreateUnbounded<JsonElement>();
    private readonly Program _program;

    /// <param name="port">The server port of the agent.</param>
    /// <param name="request">The request message in hex.</param>
    public GoSubscription(int port, string request)
    {
        var peer = Environment.GetEnvironmentVariable("PRAETOR_GO_PARTNER");
        Assert.SkipUnless(File.Exists(peer), "PRAETOR_GO_PARTNER does not name the test partner");
        _program = Program.Start(
            peer,
            ["grpc", "-addr", $"127.0.0.1:{port}", Method, request],
            onLine: line =>
            {
                if (line is not null)
                {
                    _lines.Writer.TryWrite(JsonElement.Parse(line));
                }
            }
        );
    }

    /// <summary>The next message in hex, or the status at the end as <c>CODE TEXT</c>.</summary>
    public async Task<string> NextAsync()
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var line = await _lines.Reader.ReadAsync(limit.Token);
        return line.TryGetProperty("message", out var message)
            ? message.GetString()!
            : $"{line.GetProperty("status").GetInt32()} {line.GetProperty("text").GetString()}";
    }

    public ValueTask DisposeAsync() => _program.DisposeAsync();
}
