using System.Net.Sockets;
using System.Text;
using Praetor.Configuration;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Xunit;

namespace Praetor.Http.Tests.Serving;

/// <summary>The timeouts under <c>http_config</c>, over real sockets.</summary>
public sealed class HttpTimeoutTests
{
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(100);

    // Shorter than Kestrel's own timeouts for headers and idle connections.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(25);

    private static readonly IReadOnlyList<Route> Routes =
    [
        new Route(
            "GET PUT /v1/wait",
            Scope.Namespace,
            "",
            static exchange => RespondAfterAsync(exchange, Timeout.InfiniteTimeSpan)
        ),
        new Route(
            "GET PUT /v1/slow",
            Scope.Namespace,
            "",
            static exchange => RespondAfterAsync(exchange, TimeSpan.FromSeconds(3))
        ),
    ];

    [Fact]
    public async Task Each_timeout_closes_a_connection_that_exceeds_it()
    {
        var responses = await Task.WhenAll(
            ResponseAsync(new() { ReadHeader = Short }, "GET /v1/wait HTTP/1.1\r\nHo"),
            ResponseAsync(new() { Idle = Short }, "GET /v1/none HTTP/1.1\r\nHost: a\r\n\r\n"),
            ResponseAsync(new() { Write = Short }, "GET /v1/wait HTTP/1.1\r\nHost: a\r\n\r\n"),
            // Without the timeout, the minimum data rate would cause a response with status 408.
            ResponseAsync(new() { Read = Short }, "PUT /v1/wait HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nx")
        );

        Assert.Equal(["HTTP/1.1 408 Request Timeout", "HTTP/1.1 404 Not Found", "", ""], responses);
    }

    [Fact]
    public async Task Read_timeout_does_not_limit_a_request_that_has_arrived()
    {
        var timeouts = new HttpTimeouts { Read = TimeSpan.FromSeconds(2.5) };
        const string Headers = "HTTP/1.1\r\nHost: a\r\nConnection: close\r\n";

        var responses = await Task.WhenAll(
            ResponseAsync(timeouts, $"GET /v1/slow {Headers}\r\n"),
            ResponseAsync(timeouts, $"PUT /v1/slow {Headers}Content-Length: 1\r\n\r\nx")
        );

        Assert.All(responses, static it => Assert.Equal("HTTP/1.1 200 OK", it));
    }

    private static async ValueTask RespondAfterAsync(ApiExchange exchange, TimeSpan delay)
    {
        await exchange.ReadOpaqueBodyAsync(100);
        await Task.Delay(delay, TimeProvider.System, exchange.Aborted);
        await exchange.RespondAsync(200);
    }

    /// <summary>Returns the first line of the response when the server has closed the connection.</summary>
    private static async Task<string> ResponseAsync(HttpTimeouts timeouts, string request)
    {
        await using var server = await RunningServer.StartAsync(Routes, new ApiSettings { Timeouts = timeouts });
        using var deadline = new CancellationTokenSource(WaitMax, TimeProvider.System);
        using var client = new TcpClient();
        await client.ConnectAsync(server.Address, deadline.Token);
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(request), deadline.Token);
        using var received = new MemoryStream();
        try
        {
            await client.GetStream().CopyToAsync(received, deadline.Token);
        }
        catch (IOException)
        {
            // The server resets a connection that it aborts.
        }

        return Encoding.ASCII.GetString(received.ToArray()).Split("\r\n")[0];
    }
}
