using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;

namespace Praetor.Proxy.Tests.Loopback;

/// <summary>Everything that has reached a <see cref="TestApplication"/>.</summary>
/// <param name="Requests">The request line and the headers of each request, also of an incomplete one.</param>
internal sealed record Received(int Connections, IReadOnlyList<string> Requests);

/// <summary>
/// The server behind the proxy: the local application or an upstream. It records each request and responds with 200.
/// Tests of TCP listeners send HTTP requests too, which the proxy relays as plain bytes.
/// </summary>
internal sealed class TestApplication : IDisposable
{
    /// <summary>A request for this path gets no response, so that it stays open in the proxy.</summary>
    public const string HeldPath = "/held";

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _held = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentQueue<string> _requests = [];
    private readonly SslServerAuthenticationOptions? _tls;
    private readonly Task<int> _accepting;

    /// <param name="tls">Null for a server without TLS.</param>
    public TestApplication(SslServerAuthenticationOptions? tls)
    {
        _tls = tls;
        _listener.Start();
        Address = (IPEndPoint)_listener.LocalEndpoint;
        _accepting = AcceptAsync();
    }

    public IPEndPoint Address { get; }

    /// <summary>Returns the bytes that respond to a request, or null to close the connection.</summary>
    public Func<string, string?> Respond { get; set; } = static _ => "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

    /// <summary>Whether a request includes the body that its <c>Content-Length</c> announces.</summary>
    public bool ReadsBodies { get; set; }

    /// <summary>Completes when a request for <see cref="HeldPath"/> has arrived.</summary>
    public Task HoldsRequestAsync() => _held.Task.WithinDeadline("a request to reach the application");

    /// <summary>Reads every connection to its end. Stop the proxy first, so that nothing can arrive later.</summary>
    public async Task<Received> StopAsync()
    {
        _stopping.Cancel();
        var connections = await _accepting.WithinDeadline("the proxy to close its connections to the application");
        return new Received(connections, [.. _requests]);
    }

    public void Dispose()
    {
        _listener.Dispose();
        _stopping.Dispose();
    }

    private async Task<int> AcceptAsync()
    {
        List<Task> connections = [];
        try
        {
            while (true)
            {
                connections.Add(ServeAsync(await _listener.AcceptSocketAsync(_stopping.Token)));
            }
        }
        catch (OperationCanceledException)
        {
            // A connection that still waits in the system's queue has reached the application too.
            while (_listener.Pending())
            {
                connections.Add(ServeAsync(await _listener.AcceptSocketAsync()));
            }
        }

        await Task.WhenAll(connections);
        return connections.Count;
    }

    private async Task ServeAsync(Socket socket)
    {
        using var owned = socket;
        var head = new StringBuilder();
        try
        {
            await using var stream = await OpenAsync(socket);
            while (await HttpHead.ReadAsync(stream, head))
            {
                var request = head.ToString();
                head.Clear();
                request += ReadsBodies ? await HttpHead.ReadBodyAsync(stream, request) : "";
                _requests.Enqueue(request);
                if (request.StartsWith($"GET {HeldPath} ", StringComparison.Ordinal))
                {
                    _held.TrySetResult();
                    continue;
                }

                if (Respond(request) is not { } response)
                {
                    break;
                }

                await stream.WriteAsync(Encoding.Latin1.GetBytes(response));
            }
        }
        catch (Exception closed) when (closed is IOException or AuthenticationException)
        {
            // The proxy has reset the connection, or has rejected this server's certificate.
        }

        if (head.Length > 0)
        {
            _requests.Enqueue(head.ToString());
        }
    }

    private async Task<Stream> OpenAsync(Socket socket)
    {
        var plain = new NetworkStream(socket);
        if (_tls is null)
        {
            return plain;
        }

        var secured = new SslStream(plain);
        await secured.AuthenticateAsServerAsync(_tls);
        return secured;
    }
}
