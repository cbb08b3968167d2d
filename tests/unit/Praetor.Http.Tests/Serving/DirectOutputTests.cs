using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Xunit;

namespace Praetor.Http.Tests.Serving;

public sealed class DirectOutputTests : IAsyncLifetime
{
    private const string Request = "GET /large HTTP/1.1\r\nHost: a\r\n";

    // More than the kernel's buffers hold.
    private static readonly string Large = string.Join(',', Enumerable.Range(0, 2_000_000));
    private static readonly X509Certificate2 Certificate = CreateCertificate();

    private readonly TaskCompletionSource _waits = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TcpClient _client = new();
    private RunningServer _server = null!; // Set by InitializeAsync.

    private static SslClientAuthenticationOptions ClientTls =>
        new() { RemoteCertificateValidationCallback = static (_, shown, _, _) => Certificate.Equals(shown) };

    private IPEndPoint HttpsAddress => (IPEndPoint)_server.Server.BoundAddresses[1];

    public async ValueTask InitializeAsync()
    {
        var route = new Route(
            "GET /large",
            Scope.Namespace,
            "",
            async exchange =>
            {
                var responding = exchange.RespondWithTextAsync(200, Large).AsTask();
                _waits.TrySetResult();
                await Task.WhenAny(responding);
                _ended.TrySetResult();
                await responding;
            }
        );
        var https = new HttpsListeners
        {
            Addresses = [new IPEndPoint(IPAddress.Loopback, 0)],
            Tls = static _ => new() { ServerCertificate = Certificate },
            CertificateRequested = static _ => { },
            Rejected = static (_, _) => { },
            HandshakeTimeout = TimeSpan.FromMinutes(1),
        };
        _server = await RunningServer.StartAsync([route], new ApiSettings { Https = https });
    }

    public ValueTask DisposeAsync()
    {
        _client.Dispose();
        return _server.DisposeAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Responses_that_wait_for_their_client_arrive_whole_before_the_connection_closes(bool hasTls)
    {
        using var reader = new StreamReader(
            await SendAsync($"{Request}\r\n{Request}Connection: close\r\n\r\n", hasTls)
        );

        var responses = (await reader.ReadToEndAsync()).Split("HTTP/1.1 200 OK")[1..];

        Assert.Equal([Large, Large], responses.Select(static response => response.Split("\r\n\r\n")[1]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Response_ends_when_its_client_resets_the_connection(bool hasTls)
    {
        await using var stream = await SendAsync($"{Request}\r\n", hasTls);

        _client.Client.Close(timeout: 0);

        await _ended.Task;
        Assert.Equal(Large, await _server.Client.GetStringAsync(new Uri("/large", UriKind.Relative)));
    }

    [Fact]
    public async Task Concurrent_http2_responses_arrive_whole_when_another_one_is_cancelled()
    {
        using var client = new HttpClient(new SocketsHttpHandler { SslOptions = ClientTls })
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        var address = new Uri($"https://{HttpsAddress}/large");
        var cancelled = await client.GetAsync(address, HttpCompletionOption.ResponseHeadersRead);
        var others = Task.WhenAll(client.GetStringAsync(address), client.GetStringAsync(address));

        cancelled.Dispose();

        Assert.Equal([Large, Large], await others);
    }

    private static X509Certificate2 CreateCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=a", key, HashAlgorithmName.SHA256);
        return request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200));
    }

    /// <summary>Returns when the server waits for the client to read.</summary>
    private async Task<Stream> SendAsync(string requests, bool hasTls)
    {
        await _client.ConnectAsync(hasTls ? HttpsAddress : _server.Address);
        Stream stream = _client.GetStream();
        if (hasTls)
        {
            var tls = new SslStream(stream);
            await tls.AuthenticateAsClientAsync(ClientTls);
            stream = tls;
        }

        await stream.WriteAsync(Encoding.ASCII.GetBytes(requests));
        await _waits.Task;
        return stream;
    }
}
