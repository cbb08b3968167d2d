using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;

namespace Praetor.Probes.Tests;

/// <summary>Responds to each connection on a port of its own with given bytes, and keeps what it was sent.</summary>
internal sealed partial class LocalServer : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly Func<string, string?> _response;
    private readonly Task _serving;

    /// <param name="response">The response to a request's head; null keeps the client waiting.</param>
    public LocalServer(Func<string, string?> response)
    {
        _response = response;
        _listener.Start();
        _serving = ServeAsync();
    }

    public string Address => _listener.LocalEndpoint.ToString()!; // It listens.

    public string? Request { get; private set; }

    /// <summary>
    /// A response with a length. The server closes each connection, and the client must not send another request on it.
    /// </summary>
    public static string Response(string status, string body) =>
        $"HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {Encoding.UTF8.GetByteCount(body)}\r\n\r\n{body}";

    public async ValueTask DisposeAsync()
    {
        _stopping.Cancel();
        await _serving;
        _listener.Dispose();
        _stopping.Dispose();
    }

    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                using var socket = await _listener.AcceptSocketAsync(_stopping.Token);
                await ServeAsync(socket);
            }
        }
        catch (OperationCanceledException)
        {
            // Disposed.
        }
    }

    /// <summary>
    /// Whether a body of ASCII text has not arrived completely. To close the connection before would reset it, and the
    /// client might lose the response.
    /// </summary>
    private static bool IsBodyMissing(string request)
    {
        var length = BodyLength.Match(request);
        return length.Success
            && request.Length - request.IndexOf("\r\n\r\n", StringComparison.Ordinal) - 4
                < int.Parse(length.ValueSpan, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex("(?<=\r\nContent-Length: )[0-9]+(?=\r\n)")]
    private static partial Regex BodyLength { get; }

    private async Task ServeAsync(Socket socket)
    {
        try
        {
            var buffer = new byte[8192];
            var length = 0;
            int received;
            do
            {
                received = await socket.ReceiveAsync(buffer.AsMemory(length), _stopping.Token);
                length += received;
                Request = Encoding.UTF8.GetString(buffer, 0, length);
            } while (received > 0 && IsBodyMissing(Request));

            if (_response(Request) is { } response)
            {
                await socket.SendAsync(Encoding.UTF8.GetBytes(response), _stopping.Token);
                socket.Shutdown(SocketShutdown.Both);
            }
            else
            {
                // Until the client gives up.
                await socket.ReceiveAsync(buffer, _stopping.Token);
            }
        }
        catch (SocketException)
        {
            // The client has gone: probes do that as soon as they know enough.
        }
    }
}
