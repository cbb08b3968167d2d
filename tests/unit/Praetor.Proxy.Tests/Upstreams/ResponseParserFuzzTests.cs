using System.Text;
using Praetor.Proxy.Upstreams;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Proxy.Tests.Upstreams;

/// <summary>
/// Compares the parser of HTTP/1.1 responses with the one in .NET's HTTP client, on damaged responses.
/// </summary>
public sealed class ResponseParserFuzzTests : IDisposable
{
    private static readonly string[] Corpus =
    [
        "HTTP/1.1 200 OK\r\nx-a: 1\r\nContent-Length: 5\r\nx-a: 2\r\n\r\nhello",
        "HTTP/1.1 404 Not Found\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\nb\r\nand the end\r\n0\r\nx-sum: 1\r\n\r\n",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1;a=b\r\na\r\n0\r\n\r\nHTTP/1.1 200 OK\r\n\r\n",
        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 201 Created\r\nContent-Length: 2\r\nContent-Length: 2\r\n\r\nabcd",
        "HTTP/1.0 200 OK\r\nx-folded: a\r\n b\r\nConnection: close\r\n\r\nuntil the end",
        "HTTP/1.1 304 Not Modified\r\nContent-Length: 10\r\n\r\n",
        "HTTP/1.1 204\r\nx-empty:\r\n\r\n",
    ];

    private readonly DotnetParser _other = new();

    public void Dispose() => _other.Dispose();

    /// <summary>
    /// Either parser may reject more than the other. But whenever both accept a response, they must find the same
    /// status and body. A response after which the proxy would reuse the connection must also be accepted by .NET, with
    /// the same headers.
    /// </summary>
    [Fact]
    [FuzzTarget(typeof(ResponseParser))]
    public void Damaged_response_is_rejected_or_read_as_dotnet_reads_it()
    {
        DecoderFuzz.Run(
            [.. Corpus.Select(Encoding.Latin1.GetBytes)],
            bytes =>
            {
                var ours = ParsedResponse.Parse(bytes);
                Assert.Equal(ours, ParsedResponse.Parse(bytes, pieceLength: 1 + bytes.Length % 7));
                if (ours is null)
                {
                    return false;
                }

                var theirs = _other.Parse(bytes);
                if (ours.Rest is not null)
                {
                    Assert.Equal(ours with { Rest = null }, theirs);
                }
                else if (theirs is not null)
                {
                    Assert.Equal((theirs.Status, theirs.Body), (ours.Status, ours.Body));
                }

                return true;
            },
            bytesAllowed: 4 << 20
        );
    }

    private sealed class DotnetParser : IDisposable
    {
        private readonly HttpClient _client;
        private byte[] _next = [];

        public DotnetParser() =>
            _client = new HttpClient(
                new SocketsHttpHandler
                {
                    UseProxy = false,
                    UseCookies = false,
                    AllowAutoRedirect = false,
                    PooledConnectionLifetime = TimeSpan.Zero,
                    ResponseHeaderEncodingSelector = static (_, _) => Encoding.Latin1,
                    ConnectCallback = (_, _) => ValueTask.FromResult<Stream>(new ScriptedConnection(_next)),
                }
            );

        public ParsedResponse? Parse(byte[] bytes)
        {
            _next = bytes;
            try
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, "http://upstream/");
                using var response = _client.Send(request);
                using var body = new StreamReader(response.Content.ReadAsStream(), Encoding.Latin1, false);
                var headers = response.Headers.NonValidated.Select(static it => (it.Key, it.Value.AsEnumerable()));
                return new((int)response.StatusCode, ParsedResponse.FormatLines(headers), body.ReadToEnd(), Rest: null);
            }
            catch (HttpRequestException)
            {
                return null;
            }
        }

        public void Dispose() => _client.Dispose();
    }
}
