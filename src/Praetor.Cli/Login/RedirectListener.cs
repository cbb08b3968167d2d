using System.Net;
using System.Net.Sockets;
using System.Text;
using Praetor.Foundation.Network;
using Praetor.RestClient;
using Praetor.Sockets;

namespace Praetor.Cli.Login;

/// <summary>Receives the request with which the browser returns from the provider.</summary>
internal sealed class RedirectListener : IDisposable
{
    public const string Path = "/oidc/callback";

    // A browser opens up to six connections, and may send nothing on some of them. Further ones wait.
    private const int ConnectionsMax = 8;

    // A browser sends the cookies of all programs on localhost. A longer or slower request gets no response.
    private const int RequestBytesMax = 64 * 1024;
    private static readonly TimeSpan RequestTimeMax = TimeSpan.FromSeconds(30);

    private readonly Socket _listener;
    private readonly TimeProvider _clock;

    /// <summary>Listens on the port of the URI: at its IP address, or on loopback if it has a host name.</summary>
    /// <exception cref="ApiException">The address cannot be used.</exception>
    public RedirectListener(Uri redirect, TimeProvider clock)
    {
        _clock = clock;
        var local = new IPEndPoint(
            IPText.TryParseHost(redirect.IdnHost, out var address) ? address : IPAddress.Loopback,
            redirect.Port
        );
        try
        {
            _listener = ListenSockets.Bind(local, SocketType.Stream);
            _listener.Listen();
        }
        catch (SocketException failure)
        {
            throw new ApiException($"listen tcp {redirect.Authority}: {failure.Message}", failure);
        }
    }

    /// <summary>The value of a parameter in a query; empty if there is none.</summary>
    public static string Parameter(string query, string name) =>
        Array.Find(query.TrimStart('?').Split('&'), pair => pair.StartsWith($"{name}=", StringComparison.Ordinal))
            is { } found
            ? WebUtility.UrlDecode(found[(name.Length + 1)..])
            : "";

    /// <summary>
    /// Returns the query string of the redirect with this state, or null after the timeout. Other requests are ignored,
    /// because any web page can send requests to this port.
    /// </summary>
    public async Task<string?> WaitAsync(string state, TimeSpan timeMax, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(timeMax, _clock);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        var loops = Enumerable.Range(0, ConnectionsMax).Select(_ => AcceptAsync(state, ended.Token)).ToList();
        var first = await Task.WhenAny(loops);
        await ended.CancelAsync();
        await Task.WhenAll(loops);
        return await first;
    }

    public void Dispose() => _listener.Dispose();

    private async Task<string?> AcceptAsync(string state, CancellationToken ended)
    {
        while (!ended.IsCancellationRequested)
        {
            try
            {
                await using var connection = new NetworkStream(await _listener.AcceptAsync(ended), ownsSocket: true);
                using var timeout = new CancellationTokenSource(RequestTimeMax, _clock);
                using var limit = CancellationTokenSource.CreateLinkedTokenSource(ended, timeout.Token);
                if (await RespondAsync(connection, state, limit.Token) is { } query)
                {
                    return query;
                }
            }
            catch (Exception unused) when (unused is OperationCanceledException or IOException)
            {
                // The browser has not used this connection, or the wait has ended.
            }
        }

        return null;
    }

    private static async Task<string?> RespondAsync(
        Stream connection,
        string state,
        CancellationToken cancellationToken
    )
    {
        var (request, length) = (new byte[RequestBytesMax], 0);
        while (request.AsSpan(0, length).IndexOf("\r\n\r\n"u8) < 0)
        {
            if (length == request.Length)
            {
                return null;
            }

            length += await connection.ReadAtLeastAsync(request.AsMemory(length), 1, true, cancellationToken);
        }

        var redirect =
            Encoding.ASCII.GetString(request, 0, length).Split(' ', 3) is ["GET", var target, _]
            && target.Split('?', 2) is [Path, var query]
            && Parameter(query, "state") == state
                ? query
                : null;
        var (status, text) = redirect is null
            ? ("404 Not Found", "This request does not belong to the login that is in progress.")
            : ("200 OK", "You can close this page and return to the terminal.");
        var response =
            $"HTTP/1.1 {status}\r\nContent-Type: text/plain\r\nContent-Length: {text.Length}\r\nConnection: close\r\n\r\n{text}";
        await connection.WriteAsync(Encoding.ASCII.GetBytes(response), cancellationToken);
        return redirect;
    }
}
