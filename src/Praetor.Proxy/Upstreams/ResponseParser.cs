using System.Buffers;
using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Upstreams;

/// <summary>What <see cref="ResponseParser.Read"/> has found.</summary>
internal enum ResponsePart
{
    /// <summary>The parser needs more bytes.</summary>
    Incomplete,

    /// <summary>The status and the headers of the final response are known.</summary>
    Head,

    /// <summary>The next bytes of the body, without the chunked coding.</summary>
    Body,

    /// <summary>The response is complete.</summary>
    End,
}

/// <summary>
/// Parses one HTTP/1.1 response (RFC 9112) as its bytes arrive. It does no I/O. It skips interim responses and
/// trailers, and treats everything after status 101 as the body.
/// </summary>
/// <remarks>
/// The parser rejects a response whose length is ambiguous. It tolerates the sloppy syntax that RFC 9112 permits a
/// recipient to repair, but <see cref="AllowsReuse"/> is then false.
/// </remarks>
/// <param name="headers">An empty dictionary that receives the headers of the final response.</param>
/// <param name="isHeadRequest">Whether the method of the request is HEAD, whose response has no body.</param>
internal sealed class ResponseParser(IHeaderDictionary headers, bool isHeadRequest)
{
    // For the head, and for each chunk's size line. The last chunk shares the limit with the trailers. Envoy has 60
    // KiB.
    private const int LinesLengthMax = 64 * 1024;

    // Ten times Envoy's limit. Adding a repeated header copies the earlier values.
    private const int HeaderLinesMax = 1000;

    private State _state = State.StatusLine;
    private int _linesLength;
    private int _headerLines;
    private bool _isChunked;
    private long _bodyLeft;

    // The last header is added only when the next line has arrived, because that line may continue its value.
    private (string Name, string Value)? _header;

    private enum State
    {
        StatusLine,
        Headers,
        ChunkSize,
        Body,
        ChunkEnd,
        Trailers,
        Ended,
    }

    /// <summary>The status of the latest response, which is the final one once the head has been read.</summary>
    public int Status { get; private set; }

    /// <summary>Whether the body has no length, so that the end of the connection completes the response.</summary>
    public bool EndsWithConnection { get; private set; }

    /// <summary>
    /// Whether the headers describe a body that the response does not have, as with HEAD or status 304.
    /// </summary>
    public bool OmitsAnnouncedBody { get; private set; }

    /// <summary>Whether the response is complete, and the connection can be trusted with another request.</summary>
    public bool AllowsReuse
    {
        get => field && _state == State.Ended;
        private set;
    } = true;

    private static ReadOnlySpan<byte> Version => "HTTP/1."u8;

    private static ReadOnlySpan<byte> Blanks => " \t"u8;

    private bool IsInterim => Status is < 200 and not 101;

    /// <summary>Reads up to the next part of the response.</summary>
    /// <param name="input">The bytes that have arrived. The parser removes the bytes that it has consumed.</param>
    /// <param name="body">
    /// A part of the input if the result is <see cref="ResponsePart.Body"/>, otherwise empty.
    /// </param>
    /// <exception cref="InvalidResponseException">The response is malformed or its head is too large.</exception>
    public ResponsePart Read(ref ReadOnlySequence<byte> input, out ReadOnlyMemory<byte> body)
    {
        body = default;
        while (_state is not (State.Body or State.Ended))
        {
            if (!TryReadLine(ref input, out var line))
            {
                return ResponsePart.Incomplete;
            }

            var wasInHead = _state == State.Headers;
            TakeLine(line);
            if (wasInHead && _state is not (State.Headers or State.StatusLine))
            {
                return ResponsePart.Head;
            }
        }

        if (_state == State.Ended)
        {
            return ResponsePart.End;
        }

        if (input.IsEmpty)
        {
            return ResponsePart.Incomplete;
        }

        body = input.First[..(int)Math.Min(input.First.Length, _bodyLeft)];
        input = input.Slice(body.Length);
        _bodyLeft -= body.Length;
        if (_bodyLeft == 0)
        {
            _state = _isChunked ? State.ChunkEnd : State.Ended;
        }

        return ResponsePart.Body;
    }

    private bool TryReadLine(ref ReadOnlySequence<byte> input, out ReadOnlySpan<byte> line)
    {
        // Another protocol may never send a line break.
        var start = input.FirstSpan[..Math.Min(input.FirstSpan.Length, Version.Length)];
        Require(_state != State.StatusLine || Version.StartsWith(start), "it does not begin with HTTP/1.1");

        var reader = new SequenceReader<byte>(input);
        var isComplete = reader.TryReadTo(out line, (byte)'\n');
        Require(
            _linesLength + (isComplete ? reader.Consumed : input.Length) <= LinesLengthMax,
            "its head is too large"
        );
        if (!isComplete)
        {
            return false;
        }

        _linesLength += (int)reader.Consumed;
        input = input.Slice(reader.Consumed);
        if (line is [.. var text, (byte)'\r'])
        {
            line = text;
            return true;
        }

        // RFC 9112, section 2.2, allows a bare LF only in the head.
        Require(_state is State.StatusLine or State.Headers, "a line of the chunked body does not end with CRLF");
        AllowsReuse = false;
        return true;
    }

    private void TakeLine(ReadOnlySpan<byte> line)
    {
        switch (_state)
        {
            case State.StatusLine:
                TakeStatusLine(line);
                break;
            case State.Headers when line.IsEmpty:
                AddHeader();
                EndHead();
                break;
            case State.Headers:
                TakeHeaderLine(line);
                break;
            case State.ChunkSize:
                TakeChunkSize(line);
                break;
            case State.ChunkEnd:
                Require(line.IsEmpty, "a chunk is longer than its size");
                (_state, _linesLength) = (State.ChunkSize, 0);
                break;
            case State.Trailers when line.IsEmpty:
                _state = State.Ended;
                break;
            default:
                var (name, value) = SplitHeader(line);
                Require(HeaderSyntax.IsName(name) && HeaderSyntax.IsValue(value), "a trailer is malformed");
                break;
        }
    }

    /// <summary>
    /// Reads <c>HTTP/1.1 200 OK</c>. The reason phrase is optional, and is dropped as Envoy drops it.
    /// </summary>
    private void TakeStatusLine(ReadOnlySpan<byte> line)
    {
        Require(
            line.StartsWith(Version)
                && line[Version.Length..] is [(byte)'0' or (byte)'1', (byte)' ', >= (byte)'1', _, _, .. var reason]
                && !line[9..12].ContainsAnyExceptInRange((byte)'0', (byte)'9')
                && reason is [] or [(byte)' ', ..]
                && !reason.ContainsAny((byte)'\r', (byte)'\0'),
            "its status line is malformed"
        );
        Status = int.Parse(line[9..12], CultureInfo.InvariantCulture);
        _state = State.Headers;

        // An HTTP/1.0 server closes the connection without saying so (RFC 9112, section 9.3).
        if (line[Version.Length] == '0')
        {
            AllowsReuse = false;
        }
    }

    private void TakeHeaderLine(ReadOnlySpan<byte> line)
    {
        Require(++_headerLines <= HeaderLinesMax, "it has too many headers");
        if (!Blanks.Contains(line[0]))
        {
            AddHeader();
            _header = SplitHeader(line);
            return;
        }

        // RFC 9112, section 5.2: a proxy replaces obsolete line folding with a space.
        var (name, value) = _header ?? throw new InvalidResponseException("its first header begins with white space");
        _header = (name, $"{value} {Encoding.Latin1.GetString(line.Trim(Blanks))}".Trim(' '));
        AllowsReuse = false;
    }

    private (string Name, string Value) SplitHeader(ReadOnlySpan<byte> line)
    {
        var colon = line.IndexOf((byte)':');
        Require(colon > 0, "a header has no name");

        // RFC 9112, section 5.1: a proxy removes white space before the colon from a response.
        var name = line[..colon].TrimEnd(Blanks);
        if (name.Length < colon)
        {
            AllowsReuse = false;
        }

        return (Encoding.Latin1.GetString(name), Encoding.Latin1.GetString(line[(colon + 1)..].Trim(Blanks)));
    }

    private void AddHeader()
    {
        if (_header is var (name, value))
        {
            ResponseHeaders.Add(headers, name, value);
            _header = null;
        }
    }

    /// <summary>Determines the length of the body (RFC 9112, section 6.3).</summary>
    private void EndHead()
    {
        var (codings, length) = (headers.TransferEncoding, headers.ContentLength);
        var isFramed = codings.Count > 0 || length > 0;
        _isChunked = codings.Count > 0;
        (_linesLength, _headerLines) = (0, 0);
        Require(!_isChunked || length is null, "it has both Content-Length and Transfer-Encoding");
        Require(
            !_isChunked || "chunked".Equals(codings, StringComparison.OrdinalIgnoreCase),
            "it has an unknown transfer coding"
        );

        // A server that announces a body where none is allowed may also send that body.
        if (HopFields.Lists(headers.Connection, "close") || (isFramed && Status is < 200 or 204))
        {
            AllowsReuse = false;
        }

        if (IsInterim)
        {
            headers.Clear();
            _state = State.StatusLine;
        }
        else if (Status != 101 && (isHeadRequest || Status is 204 or 304 || length == 0))
        {
            OmitsAnnouncedBody = isFramed;
            _state = State.Ended;
        }
        else if (Status == 101 || !isFramed)
        {
            (_state, _bodyLeft, EndsWithConnection) = (State.Body, long.MaxValue, true);
        }
        else
        {
            (_state, _bodyLeft) = (_isChunked ? State.ChunkSize : State.Body, length ?? 0);
        }
    }

    /// <summary>Reads a hexadecimal size, and ignores chunk extensions (RFC 9112, section 7.1).</summary>
    private void TakeChunkSize(ReadOnlySpan<byte> line)
    {
        var digits = line.IndexOf((byte)';') is >= 0 and var end ? line[..end] : line;
        Require(
            !line.ContainsAny((byte)'\r', (byte)'\0')
                && long.TryParse(digits.TrimEnd(Blanks), NumberStyles.AllowHexSpecifier, null, out _bodyLeft)
                && _bodyLeft >= 0,
            "the size of a chunk is malformed"
        );
        if (digits.Length < line.Length || Blanks.Contains(digits[^1]))
        {
            AllowsReuse = false;
        }

        _state = _bodyLeft == 0 ? State.Trailers : State.Body;
    }

    private static void Require(bool isValid, string otherwise)
    {
        if (!isValid)
        {
            throw new InvalidResponseException(otherwise);
        }
    }
}
