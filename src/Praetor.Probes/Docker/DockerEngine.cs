using System.Buffers.Binary;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Foundation.Text;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes.Docker;

/// <summary>
/// Runs commands in containers through the API of a container engine. One instance for one run of a check.
/// </summary>
/// <remarks>https://docs.docker.com/reference/api/engine/ ("Exec"). Docker.DotNet is not used, because its
/// models were a fourteenth of the code in the native executable.</remarks>
internal sealed class DockerEngine(DockerHost host) : IDisposable
{
    // A proxy in front of the engine may send a whole page as its error.
    private const int ShownBodyMax = 300;

    // A longer response fails. Responses have a few hundred bytes, except for a command's output, which is streamed.
    private const int ResponseLengthMax = 65_536;

    // Each piece of output follows a header with the number of its stream, three zeros and its length.
    private const int HeaderLength = 8;

    // The paths contain no version of the API, so the engine uses its newest.
    private readonly HttpClient _http = new(host.Handler())
    {
        BaseAddress = host.Url,
        Timeout = Timeout.InfiniteTimeSpan,
    };

    /// <summary>
    /// Runs a command, and adds its standard output and standard error to the buffer in the order in which they were
    /// written.
    /// </summary>
    /// <returns>The exit code.</returns>
    /// <exception cref="IOException">The engine returned an error or a malformed response.</exception>
    /// <exception cref="HttpRequestException">The engine cannot be reached, or its response is too long.</exception>
    public async Task<int> RunAsync(
        string container,
        IReadOnlyList<string> command,
        TailBuffer output,
        CancellationToken cancellationToken
    )
    {
        var parameters = new JsonObject
        {
            ["AttachStderr"] = true,
            ["AttachStdout"] = true,
            ["Cmd"] = new JsonArray([.. command.Select(static it => JsonValue.Create(it))]),
        };
        using var creation = Post($"/containers/{Uri.EscapeDataString(container)}/exec", parameters.ToJsonString());
        var created = await ReadMemberAsync(creation, "Id", JsonValueKind.String, cancellationToken);
        var path = $"/exec/{Uri.EscapeDataString(created.ToString())}";
        await ReadOutputAsync(path, output, cancellationToken);

        using var inspection = new HttpRequestMessage(HttpMethod.Get, $"{path}/json");
        var exitCode = await ReadMemberAsync(inspection, "ExitCode", JsonValueKind.Number, cancellationToken);
        return int.CreateSaturating(exitCode.GetDouble());
    }

    public void Dispose() => _http.Dispose();

    private static HttpRequestMessage Post(string path, string json) =>
        new(HttpMethod.Post, path) { Content = new StringContent(json, new MediaTypeHeaderValue("application/json")) };

    private async Task<JsonElement> ReadMemberAsync(
        HttpRequestMessage request,
        string name,
        JsonValueKind kind,
        CancellationToken cancellationToken
    )
    {
        using var response = await SendAsync(request, cancellationToken);
        var body = await ReadBodyAsync(response, cancellationToken);
        var root = Parse(body) ?? throw new IOException("the container engine's response is not JSON");
        return FindMember(root, name, kind)
            ?? throw new IOException($"the container engine's response has no {GoQuote.Quote(name)}");
    }

    private async Task ReadOutputAsync(string path, TailBuffer output, CancellationToken cancellationToken)
    {
        // The upgrade tells a proxy in front of the engine that the response is a raw stream.
        using var request = Post($"{path}/start", """{"Detach":false,"Tty":false}""");
        request.Headers.Connection.Add("Upgrade");
        request.Headers.Upgrade.Add(new("tcp"));
        using var response = await SendAsync(request, cancellationToken);
        var stream = await response.Content.ReadAsStreamAsync(cancellationToken);
        var buffer = new byte[4096];
        try
        {
            while (await stream.ReadAsync(buffer.AsMemory(0, 1), cancellationToken) > 0)
            {
                await stream.ReadExactlyAsync(buffer.AsMemory(1, HeaderLength - 1), cancellationToken);
                long left = BinaryPrimitives.ReadUInt32BigEndian(buffer.AsSpan(4));
                while (left > 0)
                {
                    var piece = buffer.AsMemory(0, (int)Math.Min(left, buffer.Length));
                    await stream.ReadExactlyAsync(piece, cancellationToken);
                    output.Add(piece.Span);
                    left -= piece.Length;
                }
            }
        }
        catch (IOException reset)
            when (reset.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionReset })
        {
            // Engines sometimes close the output with a reset. If the command is still running, it has no exit code,
            // and the check fails.
        }
    }

    /// <summary>Returns when the headers have arrived. An error status becomes an exception with the engine's message.</summary>
    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        if (response.StatusCode < HttpStatusCode.BadRequest)
        {
            return response;
        }

        using (response)
        {
            var body = await ReadBodyAsync(response, cancellationToken);
            throw new IOException(
                FindMember(Parse(body), "message", JsonValueKind.String)?.GetString()
                    ?? $"the container engine returned status {response.StatusCode:D}: {body[..Math.Min(body.Length, ShownBodyMax)]}"
            );
        }
    }

    private static async Task<string> ReadBodyAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        // Read all text as UTF-8, because .NET throws for a character set that it does not know.
        response.Content.Headers.ContentType?.CharSet = null;
        await response.Content.LoadIntoBufferAsync(ResponseLengthMax, cancellationToken);
        return await response.Content.ReadAsStringAsync(cancellationToken);
    }

    private static JsonElement? Parse(string body)
    {
        try
        {
            return JsonElement.Parse(body);
        }
        catch (JsonException)
        {
            // The caller reports the response.
            return null;
        }
    }

    private static JsonElement? FindMember(JsonElement? root, string name, JsonValueKind kind) =>
        root is { ValueKind: JsonValueKind.Object } members
        && members.TryGetProperty(name, out var found)
        && found.ValueKind == kind
            ? found
            : null;
}
