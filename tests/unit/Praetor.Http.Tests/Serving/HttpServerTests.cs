using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Http.Tests.Serving;

/// <summary>What every route gets from the server around it, over real sockets.</summary>
public sealed class HttpServerTests
{
    private static readonly IReadOnlyList<Route> Routes =
    [
        new Route("GET PUT /v1/echo/", Scope.Namespace, "", EchoAsync),
        new Route(
            "GET /v1/big",
            Scope.Namespace,
            "",
            static exchange => exchange.RespondWithTextAsync(200, new string('x', 5_000))
        ),
        new Route("PUT /v1/copy", Scope.Namespace, "", CopyAsync),
        new Route("GET /v1/fails", Scope.Namespace, "", static _ => throw new InvalidOperationException("a bug")),
    ];

    [Fact]
    public async Task Wrong_method_is_rejected_with_the_list_of_allowed_methods()
    {
        await using var server = await RunningServer.StartAsync(Routes);
        using var response = await server.Client.PostAsync("/v1/echo/x", null);

        Assert.Equal(HttpStatusCode.MethodNotAllowed, response.StatusCode);
        Assert.Equal(["OPTIONS", "GET", "PUT"], response.Content.Headers.Allow);
        Assert.Equal("method POST not allowed", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Options_request_for_the_whole_server_succeeds()
    {
        await using var server = await RunningServer.StartAsync(Routes);
        using var client = new TcpClient();
        await client.ConnectAsync(server.Address);

        await client.Client.SendAsync("OPTIONS * HTTP/1.1\r\nHost: a\r\n\r\n"u8.ToArray());
        var bytes = new byte[12];
        await client.GetStream().ReadExactlyAsync(bytes);

        Assert.Equal("HTTP/1.1 200", Encoding.ASCII.GetString(bytes));
    }

    /// <summary>Bug: requests with 9,900 equal header names cost 80 ms each, and deposed a leader.</summary>
    [Theory]
    [InlineData(1000, "200")]
    [InlineData(1001, "431")]
    public async Task Header_lines_are_limited(int count, string status)
    {
        var repeated = string.Concat(Enumerable.Repeat("a:b\r\n", count - 2));

        var response = await SendAsync($"GET /v1/big HTTP/1.1\r\nHost: a\r\nConnection: close\r\n{repeated}\r\n");

        Assert.StartsWith($"HTTP/1.1 {status}", response, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(4000, "^HTTP/1.1 200.*firstHTTP/1.1 200.*second$")]
    [InlineData(4200, "^HTTP/1.1 400.*more than 4096 bytes of trailers$")]
    public async Task Large_trailers_fail_the_request_and_close_the_connection(int length, string responses)
    {
        var response = await SendAsync(
            "PUT /v1/echo/first HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n"
                + $"1\r\nx\r\n0\r\na: {new string('b', length)}\r\n\r\n"
                + "GET /v1/echo/second HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"
        );

        Assert.Matches(responses, response.ReplaceLineEndings(""));
    }

    [Fact]
    public async Task Too_many_query_parameters_are_rejected_with_the_limit()
    {
        await using var server = await RunningServer.StartAsync(Routes);
        using var response = await server.Client.GetAsync("/v1/big?" + string.Join('&', Enumerable.Repeat("a", 1_001)));

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Equal("The request has more than 1000 query parameters", await response.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("/v1/nope", "Invalid URL path: not a recognized HTTP API endpoint\n")]
    [InlineData("/nope", "Invalid URL path: if attempting to use the HTTP API, ensure the path starts with '/v1/'\n")]
    public async Task Unknown_path_gets_404_with_a_hint(string path, string text)
    {
        await using var server = await RunningServer.StartAsync(Routes);
        using var response = await server.Client.GetAsync(path);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Equal(text, await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Unexpected_exception_in_a_handler_fails_only_its_request()
    {
        await using var server = await RunningServer.StartAsync(Routes);
        using var failed = await server.Client.GetAsync("/v1/fails");
        using var next = await server.Client.GetAsync("/v1/echo/x");

        Assert.Equal(HttpStatusCode.InternalServerError, failed.StatusCode);
        Assert.DoesNotContain("a bug", await failed.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, next.StatusCode);
    }

    [Fact]
    public async Task Body_above_the_limit_is_not_read_whether_its_length_is_declared_or_not()
    {
        await using var server = await RunningServer.StartAsync(Routes);
        using var declared = await server.Client.PutAsync("/v1/echo/x", new ByteArrayContent(new byte[101]));
        using var endless = new HttpRequestMessage(HttpMethod.Put, "/v1/echo/x")
        {
            Content = new StreamContent(new MemoryStream(new byte[101])),
        };
        endless.Headers.TransferEncodingChunked = true;
        using var chunked = await server.Client.SendAsync(endless);

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, declared.StatusCode);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, chunked.StatusCode);
    }

    [Fact]
    public async Task Long_response_is_compressed_for_a_client_that_accepts_gzip()
    {
        await using var server = await RunningServer.StartAsync(Routes);
        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/big");
        request.Headers.AcceptEncoding.ParseAdd("gzip");
        using var response = await server.Client.SendAsync(request);

        Assert.Equal(["gzip"], response.Content.Headers.ContentEncoding);
        Assert.Equal("Accept-Encoding", Assert.Single(response.Headers.Vary));
    }

    [Fact]
    public async Task Blocked_endpoints_and_writes_from_other_networks_are_rejected()
    {
        var settings = new ApiSettings { BlockedPrefixes = ["/v1/big"], WritersFrom = [IPNetwork.Parse("10.0.0.0/8")] };
        await using var server = await RunningServer.StartAsync(Routes, settings);
        using var blocked = await server.Client.GetAsync("/v1/big");
        using var written = await server.Client.PutAsync("/v1/echo/x", new StringContent("x"));
        using var read = await server.Client.GetAsync("/v1/echo/x");

        Assert.Equal("Endpoint is blocked by agent configuration", await blocked.Content.ReadAsStringAsync());
        Assert.Equal(HttpStatusCode.Forbidden, blocked.StatusCode);
        Assert.Equal("Access is restricted", await written.Content.ReadAsStringAsync());
        Assert.Equal(HttpStatusCode.Forbidden, written.StatusCode);
        Assert.Equal(HttpStatusCode.OK, read.StatusCode);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Connection_above_the_limit_of_a_client_gets_429(bool isReloaded)
    {
        using var log = new LogRecorder();
        await using var server = await RunningServer.StartAsync(
            Routes,
            new ApiSettings { ConnectionsPerClientMax = isReloaded ? 0 : 1 },
            log
        );
        server.Server.LimitConnections(1);
        using var first = await server.Client.GetAsync("/v1/echo/x");
        using var second = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await second.ConnectAsync(server.Address);
        var bytes = new byte[1024];
        var read = await second.ReceiveAsync(bytes);

        Assert.StartsWith("HTTP/1.1 429", Encoding.ASCII.GetString(bytes, 0, read), StringComparison.Ordinal);
        Assert.Contains(
            log.Lines,
            static it =>
                it.Text.Contains("http_max_conns_per_client exceeded: from=127.0.0.1", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(4000, HttpStatusCode.OK)]
    [InlineData(9000, HttpStatusCode.RequestHeaderFieldsTooLarge)]
    public async Task Headers_above_their_limit_are_rejected(int length, HttpStatusCode status)
    {
        await using var server = await RunningServer.StartAsync(Routes, new ApiSettings { HeaderBytesMax = 2000 });
        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/echo/x");
        request.Headers.Add("X-Long", new string('x', length));
        using var response = await server.Client.SendAsync(request);

        Assert.Equal(status, response.StatusCode);
    }

    [Fact]
    public async Task Address_that_is_not_ours_is_named_in_the_error()
    {
        await using var server = new HttpServer(
            [new IPEndPoint(IPAddress.Parse("198.51.100.7"), 8500)],
            new RouteTable(Routes),
            new ApiSettings(),
            NullLoggerFactory.Instance
        );

        var rejected = await Assert.ThrowsAsync<IOException>(() => server.StartAsync(CancellationToken.None));
        Assert.Contains("198.51.100.7:8500", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Server_listens_on_a_Unix_socket_although_a_stale_file_is_at_its_path()
    {
        var path = Path.Combine(Path.GetTempPath(), $"praetor-{Guid.NewGuid():N}.sock");
        await File.WriteAllTextAsync(path, "left behind");
        await using var server = new HttpServer(
            [new UnixDomainSocketEndPoint(path)],
            new RouteTable(Routes),
            new ApiSettings(),
            NullLoggerFactory.Instance
        );
        await server.StartAsync(CancellationToken.None);
        using var client = new HttpClient(
            new SocketsHttpHandler
            {
                ConnectCallback = async (_, cancellationToken) =>
                {
                    var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
                    await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellationToken);
                    return new NetworkStream(socket, ownsSocket: true);
                },
            }
        );

        Assert.Equal("x", await client.GetStringAsync("http://agent/v1/echo/x"));
    }

    /// <summary>
    /// Bug: when the agent stopped during a stalled upload, Kestrel went on to read the body and logged an error. That
    /// needs the handler's read to fail before Kestrel notices the closed connection, which is rare, so the handler
    /// here throws that read's exception itself.
    /// </summary>
    [Fact]
    public async Task Upload_whose_read_was_aborted_at_shutdown_gets_no_response_and_is_not_read_further()
    {
        await using var server = await RunningServer.StartAsync([
            new(
                "PUT /v1/upload",
                Scope.Namespace,
                "",
                static _ => throw new TaskCanceledException("aborted", new ConnectionAbortedException())
            ),
        ]);
        using var client = new TcpClient();
        await client.ConnectAsync(server.Address);

        await client.Client.SendAsync(
            "PUT /v1/upload HTTP/1.1\r\nHost: a\r\nContent-Length: 100\r\n\r\npart"u8.ToArray()
        );

        await Assert.ThrowsAnyAsync<IOException>(() => client.GetStream().ReadExactlyAsync(new byte[1]).AsTask());
    }

    [Fact]
    public async Task Body_is_streamed_in_and_out()
    {
        await using var server = await RunningServer.StartAsync(Routes);
        var sent = new byte[3_000_000];
        new Random(1).NextBytes(sent);
        using var response = await server.Client.PutAsync("/v1/copy", new ByteArrayContent(sent));

        Assert.Equal("application/gzip", response.Content.Headers.ContentType?.MediaType);
        Assert.True(response.Headers.TransferEncodingChunked);
        Assert.Equal(sent, await response.Content.ReadAsByteArrayAsync());
    }

    /// <summary>Sends requests to a new server, and returns all that it sends until it closes the connection.</summary>
    private static async Task<string> SendAsync(string requests)
    {
        await using var server = await RunningServer.StartAsync(Routes);
        using var client = new TcpClient();
        await client.ConnectAsync(server.Address);
        await client.Client.SendAsync(Encoding.ASCII.GetBytes(requests));
        using var responses = new StreamReader(client.GetStream());
        return await responses.ReadToEndAsync();
    }

    private static async ValueTask CopyAsync(ApiExchange exchange)
    {
        await using var response = exchange.OpenResponse(200, "application/gzip");
        await exchange.OpenBody().CopyToAsync(response, exchange.Aborted);
    }

    private static async ValueTask EchoAsync(ApiExchange exchange)
    {
        var body = await exchange.ReadBodyAsync(lengthMax: 100);
        await (
            body.Bytes is null
                ? exchange.RespondTooLargeAsync(body, 100)
                : exchange.RespondWithTextAsync(200, exchange.PathRestText())
        );
    }
}
