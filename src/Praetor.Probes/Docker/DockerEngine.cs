using System.Net.Sockets;
using System.Text.Json;
using Docker.DotNet;
using Docker.DotNet.Models;
using Praetor.Foundation.Text;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes.Docker;

/// <summary>
/// Runs commands in containers through the API of a container engine. One instance for one run of a check.
/// </summary>
/// <remarks>https://docs.docker.com/reference/api/engine/ ("Exec")</remarks>
internal sealed class DockerEngine(DockerHost host) : IDisposable
{
    // A proxy in front of the engine may send a whole page as its error.
    private const int ShownBodyMax = 300;

    private readonly DockerClient _client = DockerTransport.CreateClient(host);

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
        try
        {
            // The library does not escape names in paths, and returns null if the response is a JSON null.
            var created = await _client.Exec.CreateContainerExecAsync(
                Uri.EscapeDataString(container),
                new ContainerExecCreateParameters
                {
                    AttachStdout = true,
                    AttachStderr = true,
                    Cmd = [.. command],
                },
                cancellationToken
            );
            var id = created is { ID.Length: > 0 } ? Uri.EscapeDataString(created.ID) : throw Missing("Id");
            await ReadOutputAsync(id, output, cancellationToken);
            var ended = await _client.Exec.InspectContainerExecAsync(id, cancellationToken);
            return int.CreateSaturating(ended?.ExitCode ?? throw Missing("ExitCode"));
        }
        catch (DockerApiException failure)
        {
            var body = failure.ResponseBody ?? "";
            throw new IOException(
                FindMessage(body)
                    ?? $"the container engine returned status {failure.StatusCode:D}: {body[..Math.Min(body.Length, ShownBodyMax)]}"
            );
        }
        catch (JsonException)
        {
            throw new IOException("the container engine's response is not JSON");
        }
    }

    public void Dispose() => _client.Dispose();

    private async Task ReadOutputAsync(string id, TailBuffer output, CancellationToken cancellationToken)
    {
        using var stream = await _client.Exec.StartContainerExecAsync(id, new(), cancellationToken);
        var buffer = new byte[4096];
        try
        {
            while (await stream.ReadOutputAsync(buffer, 0, buffer.Length, cancellationToken) is { EOF: false } read)
            {
                output.Add(buffer.AsSpan(0, read.Count));
            }
        }
        catch (IOException reset)
            when (reset.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionReset })
        {
            // Engines sometimes close the output with a reset. If the command is still running, it has no exit code,
            // and the check fails.
        }
    }

    private static string? FindMessage(string body)
    {
        try
        {
            using var rejection = JsonDocument.Parse(body);
            return
                rejection.RootElement.ValueKind == JsonValueKind.Object
                && rejection.RootElement.TryGetProperty("message", out var message)
                && message.ValueKind == JsonValueKind.String
                ? message.GetString()
                : null;
        }
        catch (JsonException)
        {
            // The caller shows the body instead.
            return null;
        }
    }

    private static IOException Missing(string member) =>
        new($"the container engine's response has no {GoQuote.Quote(member)}");
}
