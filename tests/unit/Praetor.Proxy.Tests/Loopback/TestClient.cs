using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using Praetor.Certificates.Connections;

namespace Praetor.Proxy.Tests.Loopback;

/// <summary>
/// One connection to the proxy. It writes requests byte for byte, because an HTTP library would repair the malformed
/// requests that the tests need. Each request returns the status of its response, or <see cref="Closed"/>.
/// </summary>
internal sealed class TestClient : IDisposable
{
    /// <summary>The proxy has rejected the connection, failed the handshake, or closed without a response.</summary>
    public const int Closed = 0;

    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    // After a failed connect or handshake it stays the empty stream, from which every request reads Closed.
    private Stream _stream = Stream.Null;

    /// <summary>The status line, the headers and the body of the last response.</summary>
    public string Response { get; private set; } = "";

    /// <summary>The connection, for a test that speaks another protocol on it.</summary>
    public Stream Stream => _stream;

    /// <summary>The TLS options of a client that accepts every server.</summary>
    /// <param name="certificate">Null for a client without a certificate.</param>
    public static SslClientAuthenticationOptions TlsWith(OwnCertificate? certificate, string serverName = "") =>
        new TlsClient { Trust = null, Certificate = certificate }.Options(serverName);

    /// <param name="tls">Null for a connection without TLS.</param>
    public async Task ConnectAsync(IPEndPoint address, SslClientAuthenticationOptions? tls)
    {
        try
        {
            _socket.NoDelay = true;
            await _socket.ConnectAsync(address).WithinDeadline("a connection to the proxy");
            Stream stream = new NetworkStream(_socket);
            if (tls is not null)
            {
                var secured = new SslStream(stream);
                await secured.AuthenticateAsClientAsync(tls).WithinDeadline("the TLS handshake");
                stream = secured;
            }

            _stream = stream;
        }
        catch (Exception rejected) when (IsRejection(rejected))
        {
            // The first request reports it. With TLS 1.3 a client learns of a rejection only then anyway.
        }
    }

    public Task<int> GetAsync(string path = "/", params string[] headers) => RequestAsync($"GET {path}", headers);

    /// <param name="request">The method and the target, for example <c>GET /</c>.</param>
    /// <param name="headers">Lines such as <c>x-a: 1</c>. Empty strings are skipped.</param>
    public Task<int> RequestAsync(string request, params string[] headers)
    {
        var lines = string.Concat(headers.Where(static it => it.Length > 0).Select(static it => it + "\r\n"));
        return SendAsync($"{request} HTTP/1.1\r\nHost: web\r\n{lines}\r\n");
    }

    /// <summary>Sends each character as one byte. With an empty text, it only waits for what the proxy does.</summary>
    public async Task<int> SendAsync(string text)
    {
        try
        {
            await _stream.WriteAsync(Encoding.Latin1.GetBytes(text));
            return await ReadStatusAsync().WithinDeadline("a response or the end of the connection");
        }
        catch (Exception rejected) when (IsRejection(rejected))
        {
            return Closed;
        }
    }

    /// <summary>Reads the chunked body of the last response with its framing, up to the first empty line.</summary>
    public async Task<string> ReadChunksAsync()
    {
        var chunks = new StringBuilder();
        await HttpHead.ReadAsync(_stream, chunks).WithinDeadline("the end of a chunked response");
        return chunks.ToString();
    }

    /// <summary>Sends one request with HTTP/2, and closes the connection.</summary>
    public async Task<int> GetWithHttp2Async(string path)
    {
        using var client = new HttpClient(
            new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, _) => ValueTask.FromResult(_stream) }
        );
        client.DefaultRequestVersion = HttpVersion.Version20;
        client.DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact;
        using var response = await client.GetAsync($"http://web{path}").WithinDeadline("a response");
        return (int)response.StatusCode;
    }

    public void Dispose()
    {
        _stream.Dispose();
        _socket.Dispose();
    }

    private static bool IsRejection(Exception failure) =>
        failure is IOException or SocketException or AuthenticationException;

    private async Task<int> ReadStatusAsync()
    {
        var head = new StringBuilder();
        if (!await HttpHead.ReadAsync(_stream, head))
        {
            return Closed;
        }

        Response = head + await HttpHead.ReadBodyAsync(_stream, head.ToString());
        return int.Parse(Response.Split(' ')[1], CultureInfo.InvariantCulture);
    }
}
