using System.Net;
using System.Net.Sockets;
using System.Text;
using Praetor.RestClient;
using Praetor.RestClient.Requests;
using Xunit;

namespace Praetor.Cli.Tests.Connecting;

/// <summary>
/// Bug: <c>kv delete -recurse x/..</c> emptied the whole store, because the client repeated the DELETE at the cleaned
/// path that the server redirected it to. The framework can follow redirects below the handler that other tests
/// replace, so a socket responds.
/// </summary>
public sealed class RedirectTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly List<string> _requests = [];
    private volatile bool _isOver;

    public RedirectTests() => _listener.Start();

    public void Dispose() => _listener.Dispose();

    [Fact]
    public async Task A_write_is_not_repeated_where_the_server_redirects_it_to()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var client = new ApiClient(new ClientSettings { Address = _listener.LocalEndpoint.ToString()! });
        var responding = RespondAsync(cancellationToken);

        var rejected = await Assert.ThrowsAsync<ApiException>(() =>
            client.Kv.DeleteTreeAsync("x/..", cancellationToken)
        );

        _isOver = true;
        _listener.Stop();
        await responding;
        Assert.Equal(["DELETE /v1/kv/x/..?recurse= HTTP/1.1"], _requests);
        Assert.Equal(
            "Unexpected response code: 301 (redirected to /v1/kv/b; redirects of writes are not followed, and nothing was changed)",
            rejected.Message
        );
    }

    [Fact]
    public async Task A_read_follows_a_redirect()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var client = new ApiClient(new ClientSettings { Address = _listener.LocalEndpoint.ToString()! });
        var responding = RespondAsync(cancellationToken);

        await client.Kv.KeysAsync("x//b", "", new ReadOptions(), cancellationToken);

        _isOver = true;
        _listener.Stop();
        await responding;
        Assert.Equal(["GET /v1/kv/x//b?keys= HTTP/1.1", "GET /v1/kv/b HTTP/1.1"], _requests);
    }

    /// <summary>Bug: a read carried its token to any host, and a write to a standby of Vault failed.</summary>
    [Theory]
    [InlineData("GET", "http://a:1", "http://a:1/b", false, 2)]
    [InlineData("GET", "http://a:1", "https://a:2/b", false, 2)]
    [InlineData("GET", "http://a:1", "http://a:2/b", false, 1)]
    [InlineData("GET", "https://a:1", "https://c:1/b", false, 1)]
    [InlineData("GET", "http://a:1", "//c:1/b", false, 1)]
    [InlineData("GET", "https://a:1", "http://a:1/b", false, 1)]
    [InlineData("GET", "http://a:1", "ftp://a:1/b", false, 1)]
    [InlineData("GET", "http://a:1", "/again", false, 11)]
    [InlineData("GET", "https://a:1", "https://c:2/b", true, 2)]
    [InlineData("PUT", "https://a:1", "https://c:2/b", true, 2)]
    [InlineData("PUT", "https://a:1", "http://c:2/b", true, 1)]
    [InlineData("GET", "https://a:1", "https://c:2/again", true, 2)]
    public async Task Request_with_a_token_follows_only_permitted_redirects(
        string method,
        string address,
        string location,
        bool followsStandby,
        int requests
    )
    {
        using var server = new RedirectingServer(location);
        using var transport = new ApiTransport(
            new ClientSettings
            {
                Address = address,
                Token = "token",
                FollowsStandby = followsStandby,
            },
            server
        );

        var failure = await Record.ExceptionAsync(() =>
            transport.SendAsync(
                new ApiRequest(new HttpMethod(method), "/a") { Body = "body"u8.ToArray() },
                TestContext.Current.CancellationToken
            )
        );

        Assert.Equal(Enumerable.Repeat($"{method} token body", requests), server.Requests);
        Assert.Equal(server.HasResponded ? null : HttpStatusCode.TemporaryRedirect, ((ApiException?)failure)?.Status);
    }

    /// <summary>Redirects every path but that of key b, which is an empty list.</summary>
    private async Task RespondAsync(CancellationToken cancellationToken)
    {
        try
        {
            while (true)
            {
                using var connection = await _listener.AcceptSocketAsync(cancellationToken);
                var request = new byte[4096];
                var length = await connection.ReceiveAsync(request, cancellationToken);
                var line = Encoding.ASCII.GetString(request, 0, length).Split("\r\n")[0];
                _requests.Add(line);
                var response = line.Contains(" /v1/kv/b ", StringComparison.Ordinal)
                    ? "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\n[]"
                    : "HTTP/1.1 301 Moved\r\nLocation: /v1/kv/b\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
                await connection.SendAsync(Encoding.ASCII.GetBytes(response), cancellationToken);
            }
        }
        catch (Exception closed) when (_isOver && closed is (SocketException or InvalidOperationException))
        {
            // The test has closed the listener, while this waited for a connection or before.
        }
    }

    /// <summary>Redirects every path but /b to one location.</summary>
    private sealed class RedirectingServer(string location) : HttpMessageHandler
    {
        public List<string> Requests { get; } = [];

        public bool HasResponded { get; private set; }

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var body = await request.Content!.ReadAsStringAsync(cancellationToken);
            Requests.Add($"{request.Method} {request.Headers.GetValues("X-Consul-Token").Single()} {body}");
            HasResponded = request.RequestUri!.AbsolutePath == "/b";
            return new HttpResponseMessage(HasResponded ? HttpStatusCode.OK : HttpStatusCode.TemporaryRedirect)
            {
                Headers = { Location = new Uri(location, UriKind.RelativeOrAbsolute) },
            };
        }
    }
}
