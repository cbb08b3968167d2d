using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text.Json;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Text;

namespace Praetor.Probes.Docker;

/// <summary>
/// Runs commands in containers through the API of a container engine. One instance for one run of a check.
/// </summary>
/// <remarks>https://docs.docker.com/reference/api/engine/ ("Exec"). Paths without a version are those of the engine's own.</remarks>
internal sealed class DockerEngine(DockerHost host) : IDisposable
{
    // Answers are some hundred bytes; only the output of a command is longer, and that is not read as a whole.
    private const int AnswerLengthMax = 65_536;

    private readonly HttpClient _client = new(HandlerOf(host))
    {
        BaseAddress = host.Url,
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = AnswerLengthMax,
    };

    /// <summary>Prepares a command.</summary>
    /// <returns>Its ID.</returns>
    /// <exception cref="IOException">The engine refuses, in its own words.</exception>
    public async Task<string> CreateAsync(
        string container,
        IReadOnlyList<string> command,
        CancellationToken cancellationToken
    )
    {
        using var body = Json(writer =>
        {
            writer.WriteBoolean("AttachStdout", true);
            writer.WriteBoolean("AttachStderr", true);
            writer.WriteStartArray("Cmd");
            foreach (var argument in command)
            {
                writer.WriteStringValue(argument);
            }

            writer.WriteEndArray();
        });
        using var response = await _client.PostAsync(
            $"/containers/{Uri.EscapeDataString(container)}/exec",
            body,
            cancellationToken
        );
        using var answer = await AnswerAsync(response, cancellationToken);
        return Member(answer, "Id", JsonValueKind.String).GetString()!; // It is a string.
    }

    /// <summary>Runs a prepared command and reads its output until it ends.</summary>
    /// <exception cref="IOException">The engine refuses, or the connection ends before the output does.</exception>
    public async Task RunAsync(string command, TailBuffer output, CancellationToken cancellationToken)
    {
        using var body = Json(static writer => writer.WriteBoolean("Detach", false));
        using var message = new HttpRequestMessage(HttpMethod.Post, PathOf(command, "start")) { Content = body };
        using var response = await _client.SendAsync(
            message,
            HttpCompletionOption.ResponseHeadersRead,
            cancellationToken
        );
        await ThrowIfRefusedAsync(response, cancellationToken);
        await DockerOutput.ReadAsync(
            await response.Content.ReadAsStreamAsync(cancellationToken),
            output,
            cancellationToken
        );
    }

    /// <summary>The exit code of a command that has ended.</summary>
    /// <exception cref="IOException">The engine does not know it.</exception>
    public async Task<int> ExitCodeAsync(string command, CancellationToken cancellationToken)
    {
        using var response = await _client.GetAsync(PathOf(command, "json"), cancellationToken);
        using var answer = await AnswerAsync(response, cancellationToken);
        return Member(answer, "ExitCode", JsonValueKind.Number).TryGetInt32(out var code)
            ? code
            : throw new IOException("the engine's exit code is not a number of 32 bits");
    }

    public void Dispose() => _client.Dispose();

    private static SocketsHttpHandler HandlerOf(DockerHost host)
    {
        var handler = TlsClient.Default.Handler();
        handler.UseProxy = false;
        if (host.SocketPath is { } path)
        {
            handler.ConnectCallback = (_, cancellationToken) => ConnectAsync(path, cancellationToken);
        }

        return handler;
    }

    private static async ValueTask<Stream> ConnectAsync(string path, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch (SocketException refused)
        {
            socket.Dispose();
            // .NET's name for the error of a path that does not exist.
            var reason =
                refused.SocketErrorCode == SocketError.AddressNotAvailable
                    ? "no such file or directory"
                    : Target.ReasonOf(refused);
            throw new DialException($"dial unix {path}: connect: {reason}", refused);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static string PathOf(string command, string action) => $"/exec/{Uri.EscapeDataString(command)}/{action}";

    private static ByteArrayContent Json(Action<Utf8JsonWriter> members)
    {
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            writer.WriteStartObject();
            members(writer);
            writer.WriteEndObject();
        }

        var content = new ByteArrayContent(buffer.ToArray());
        content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        return content;
    }

    /// <summary>The JSON that answers a request.</summary>
    /// <exception cref="IOException">The engine refused the request, or the answer is no JSON.</exception>
    private static async Task<JsonDocument> AnswerAsync(
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        await ThrowIfRefusedAsync(response, cancellationToken);
        return Parse(await response.Content.ReadAsByteArrayAsync(cancellationToken));
    }

    private static async Task ThrowIfRefusedAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        if (!response.IsSuccessStatusCode)
        {
            using var refusal = Parse(await response.Content.ReadAsByteArrayAsync(cancellationToken));
            throw new IOException(Member(refusal, "message", JsonValueKind.String).GetString());
        }
    }

    private static JsonDocument Parse(byte[] body)
    {
        try
        {
            return JsonDocument.Parse(body);
        }
        catch (JsonException)
        {
            throw new IOException("the engine's answer is not JSON");
        }
    }

    private static JsonElement Member(JsonDocument answer, string name, JsonValueKind kind) =>
        answer.RootElement.ValueKind == JsonValueKind.Object
        && answer.RootElement.TryGetProperty(name, out var member)
        && member.ValueKind == kind
            ? member
            : throw new IOException($"the engine's answer has no {GoQuote.Quote(name)}");
}
