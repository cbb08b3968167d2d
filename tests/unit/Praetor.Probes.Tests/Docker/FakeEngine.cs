using System.Net.Sockets;
using System.Text;

namespace Praetor.Probes.Tests.Docker;

/// <summary>
/// A container engine on a Unix socket, with the responses that Docker's documentation of its API shows: it has one
/// container, <c>web</c>, in which each command writes and returns the same.
/// </summary>
internal sealed class FakeEngine : IAsyncDisposable
{
    private const string CommandId = "f90e34656806a7a2";

    private readonly string _path = Path.GetTempFileName();
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _outputSent = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly byte[] _output;
    private readonly int _exitCode;
    private readonly Task _serving;

    /// <param name="output">What a command writes, in pieces with their headers.</param>
    /// <param name="exitCode">What it returns.</param>
    public FakeEngine(byte[] output, int exitCode)
    {
        _output = output;
        _exitCode = exitCode;
        File.Delete(_path);
        _listener.Bind(new UnixDomainSocketEndPoint(_path));
        _listener.Listen();
        _serving = ServeAsync();
    }

    public string Host => "unix://" + _path;

    /// <summary>Each request's first line and body.</summary>
    public List<string> Requests { get; } = [];

    public string ContentType { get; init; } = "application/json";

    /// <summary>Whether commands never end.</summary>
    public bool Hangs { get; init; }

    /// <summary>Whether output follows the status 101, as with Docker itself, and not 200.</summary>
    public bool Upgrades { get; init; }

    /// <summary>Another response to the request whose first line contains a text.</summary>
    public (string Request, string Status, string Body)? Replaced { get; init; }

    /// <summary>Completes when the output of a command is sent.</summary>
    public Task OutputSent => _outputSent.Task;

    public async ValueTask DisposeAsync()
    {
        _stopping.Cancel();
        await _serving;
        _listener.Dispose();
        _stopping.Dispose();
        File.Delete(_path);
    }

    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                using var socket = await _listener.AcceptAsync(_stopping.Token);
                await ServeAsync(new NetworkStream(socket));
            }
        }
        catch (OperationCanceledException)
        {
            // Disposed.
        }
    }

    private async Task ServeAsync(NetworkStream connection)
    {
        using var reader = new StreamReader(connection, Encoding.Latin1);
        try
        {
            while (await reader.ReadLineAsync(_stopping.Token) is { } line)
            {
                var length = 0;
                while (await reader.ReadLineAsync(_stopping.Token) is { Length: > 0 } header)
                {
                    length = header.StartsWith("Content-Length: ", StringComparison.Ordinal)
                        ? int.Parse(header.AsSpan("Content-Length: ".Length))
                        : length;
                }

                var body = new char[length];
                if (length > 0)
                {
                    await reader.ReadBlockAsync(body, _stopping.Token);
                }

                Requests.Add($"{line} {new string(body)}".TrimEnd());
                if (await RespondAsync(connection, line))
                {
                    return;
                }
            }
        }
        catch (IOException)
        {
            // The client has gone.
        }
    }

    /// <returns>Whether the connection ends with the response.</returns>
    private async Task<bool> RespondAsync(NetworkStream connection, string line)
    {
        if (Replaced is var (request, status, body) && line.Contains(request, StringComparison.Ordinal))
        {
            await JsonAsync(connection, status, body);
            return true;
        }

        switch (line)
        {
            case "POST /containers/web/exec HTTP/1.1":
                await JsonAsync(connection, "201 Created", $$"""{"Id":"{{CommandId}}"}""" + "\n");
                return false;
            case $"POST /exec/{CommandId}/start HTTP/1.1":
                await SendAsync(
                    connection,
                    [
                        .. Upgrades
                            ? "HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n"u8
                            : "HTTP/1.1 200 OK\r\n"u8,
                        .. "Content-Type: application/vnd.docker.multiplexed-stream\r\n\r\n"u8,
                        .. _output,
                    ]
                );
                _outputSent.TrySetResult();
                if (Hangs)
                {
                    await connection.ReadExactlyAsync(new byte[1], _stopping.Token);
                }

                return true;
            case $"GET /exec/{CommandId}/json HTTP/1.1":
                await JsonAsync(
                    connection,
                    "200 OK",
                    $$"""{"ID":"{{CommandId}}","Running":false,"ExitCode":{{_exitCode}},"ContainerID":"b53ee82b53a4"}"""
                );
                return false;
            default:
                await JsonAsync(connection, "404 Not Found", """{"message":"No such container: gone"}""" + "\n");
                return false;
        }
    }

    private Task JsonAsync(NetworkStream connection, string status, string body) =>
        SendAsync(
            connection,
            Encoding.UTF8.GetBytes(
                $"HTTP/1.1 {status}\r\nApi-Version: 1.47\r\nContent-Type: {ContentType}\r\n"
                    + $"Content-Length: {body.Length}\r\n\r\n{body}"
            )
        );

    private async Task SendAsync(NetworkStream connection, byte[] bytes) =>
        await connection.WriteAsync(bytes, _stopping.Token);
}
