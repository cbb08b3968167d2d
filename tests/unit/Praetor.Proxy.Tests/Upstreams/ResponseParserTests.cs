using System.Text;
using Xunit;

namespace Praetor.Proxy.Tests.Upstreams;

/// <summary>
/// The parser of HTTP/1.1 responses follows RFC 9112, and trusts a connection only after a regular response.
/// </summary>
public sealed class ResponseParserTests
{
    private const string Ok = "HTTP/1.1 200 OK\r\n";
    private const string Chunked = Ok + "Transfer-Encoding: chunked\r\n\r\n";

    [Theory]
    [InlineData(Ok + "Content-Length: 2\r\n\r\nab", 200, "ab")]
    [InlineData(Ok + "Content-Length: 2\r\ncontent-length: 2\r\n\r\nab", 200, "ab")]
    [InlineData("HTTP/1.1 999\r\nContent-Length: 0\r\n\r\n", 999, "")]
    [InlineData(Chunked + "1\r\na\r\n00A\r\n0123456789\r\n0\r\nx-sum: 1\r\n\r\n", 200, "a0123456789")]
    [InlineData("HTTP/1.1 103 Hints\r\nx-a: 1\r\n\r\n" + Ok + "Content-Length: 1\r\n\r\na", 200, "a")]
    [InlineData("HTTP/1.1 204 Done\r\n\r\n", 204, "")]
    [InlineData("HTTP/1.1 304 Same\r\nContent-Length: 11\r\n\r\n", 304, "")]
    public void Regular_response_ends_where_the_next_one_begins(string response, int status, string body) =>
        Assert.Equal(new ParsedResponse(status, "", body, Rest: "next"), Parse(response + "next"));

    [Theory]
    [InlineData(Ok + "Content-Length: 5\r\n\r\n")]
    [InlineData(Chunked)]
    public void Response_to_a_HEAD_request_has_no_body(string response) =>
        Assert.Equal(new ParsedResponse(200, "", "", Rest: "next"), Parse(response + "next", isHeadRequest: true));

    [Theory]
    [InlineData(Ok + "\r\nab", "", "ab")]
    [InlineData(Ok + "Connection: x-a, Close\r\nContent-Length: 2\r\n\r\nab", "", "ab")]
    [InlineData("HTTP/1.0 200 OK\r\nConnection: keep-alive\r\nContent-Length: 2\r\n\r\nab", "", "ab")]
    [InlineData("HTTP/1.1 200 OK\nContent-Length: 2\n\nab", "", "ab")]
    [InlineData(Ok + "x-a : 1\r\nContent-Length: 0\r\n\r\n", "x-a: 1", "")]
    [InlineData(Ok + "x-a: 1\r\n\t2\r\nContent-Length: 0\r\n\r\n", "x-a: 1 2", "")]
    [InlineData(Chunked + "1;a=b\r\na\r\n0\r\n\r\n", "", "a")]
    [InlineData(Chunked + "1 \r\na\r\n0\r\n\r\n", "", "a")]
    [InlineData("HTTP/1.1 204 Done\r\nTransfer-Encoding: chunked\r\n\r\n", "", "")]
    [InlineData("HTTP/1.1 100 Continue\r\nContent-Length: 3\r\n\r\n" + Ok + "Content-Length: 0\r\n\r\n", "", "")]
    [InlineData("HTTP/1.1 101 Switching\r\nContent-Length: 0\r\n\r\nab", "", "ab")]
    public void Unusual_response_is_read_but_its_connection_is_not_reused(string response, string headers, string body)
    {
        var parsed = Parse(response);

        Assert.NotNull(parsed);
        Assert.Equal((headers, body, null), (parsed.Headers, parsed.Body, parsed.Rest));
    }

    [Theory]
    [InlineData("\r\n" + Ok + "\r\n")]
    [InlineData("HTTP/1.2 200 OK\r\n\r\n")]
    [InlineData("HTTP/1.1 099 Low\r\n\r\n")]
    [InlineData("HTTP/1.1 2000\r\n\r\n")]
    [InlineData("HTTP/1.1 200 OK\rContent-Length: 0\r\n\r\n")]
    [InlineData(Ok + " x-a: 1\r\n\r\n")]
    [InlineData(Ok + "x-a\r\n\r\n")]
    [InlineData(Ok + "x a: 1\r\n\r\n")]
    [InlineData(Ok + "x-a: 1\rx-b: 2\r\n\r\n")]
    [InlineData(Ok + "Content-Length: +1\r\n\r\na")]
    [InlineData(Ok + "Content-Length: 1, 1\r\n\r\na")]
    [InlineData(Ok + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab")]
    [InlineData(Ok + "Content-Length: 18446744073709551617\r\n\r\na")]
    [InlineData(Ok + "Content-Length: 2\r\n\r\na")]
    [InlineData(Ok + "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n")]
    [InlineData(Ok + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n")]
    [InlineData(Ok + "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n")]
    [InlineData(Ok + "Transfer-Encoding:\r\n\r\n0\r\n\r\n")]
    [InlineData(Chunked + "1\na\r\n0\r\n\r\n")]
    [InlineData(Chunked + "1\r\nab\r\n0\r\n\r\n")]
    [InlineData(Chunked + "0x1\r\na\r\n0\r\n\r\n")]
    [InlineData(Chunked + "\r\n0\r\n\r\n")]
    [InlineData(Chunked + "ffffffffffffffff\r\na\r\n0\r\n\r\n")]
    [InlineData(Chunked + "10000000000000001\r\na\r\n0\r\n\r\n")]
    [InlineData(Chunked + "0\r\nHTTP/1.1 200 OK\r\n\r\n")]
    [InlineData(Chunked + "1\r\na\r\n")]
    public void Malformed_ambiguous_or_incomplete_response_is_rejected(string response) => Assert.Null(Parse(response));

    [Theory]
    [InlineData(1, 60_000, true)]
    [InlineData(1, 66_000, false)]
    [InlineData(1000, 1, true)]
    [InlineData(1001, 1, false)]
    public void Response_head_has_a_size_limit(int headers, int valueLength, bool isAccepted)
    {
        var lines = string.Concat(Enumerable.Repeat($"x-a: {new string('a', valueLength)}\r\n", headers));

        Assert.Equal(isAccepted, ParsedResponse.Parse(Encoding.Latin1.GetBytes($"{Ok}{lines}\r\n")) is not null);
    }

    [Fact]
    public void Chunk_headers_do_not_count_toward_the_size_limit_of_the_head()
    {
        var response = Chunked + string.Concat(Enumerable.Repeat("1\r\na\r\n", 20_000)) + "0\r\n\r\n";

        Assert.Equal(20_000, Parse(response)?.Body.Length);
    }

    /// <summary>Also checks that the result is the same if the bytes arrive one at a time.</summary>
    private static ParsedResponse? Parse(string response, bool isHeadRequest = false)
    {
        var bytes = Encoding.Latin1.GetBytes(response);
        var parsed = ParsedResponse.Parse(bytes, isHeadRequest);
        Assert.Equal(parsed, ParsedResponse.Parse(bytes, isHeadRequest, pieceLength: 1));
        return parsed;
    }
}
