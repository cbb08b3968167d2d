using System.Buffers;

namespace Praetor.Foundation.Metering;

/// <summary>
/// Finds the head and the trailers of one HTTP/1.1 request (RFC 9112, sections 2.1 and 7.1), however the bytes are
/// split. It buffers nothing and validates nothing, because Kestrel closes the connection at an invalid request.
/// </summary>
internal sealed class Http1Fields
{
    private Part _part;
    private bool _isLineEmpty = true;
    private long _chunkLength;

    private enum Part
    {
        /// <summary>The empty lines that may precede a request.</summary>
        BeforeHead,
        Head,
        ChunkSize,

        /// <summary>The rest of the line that begins with the size.</summary>
        ChunkExtension,

        /// <summary>The data of a chunk, and the line break after it.</summary>
        ChunkData,
        Trailers,

        /// <summary>No further field is expected.</summary>
        Done,
    }

    /// <summary>The bytes of the request line, the headers and the trailers that have been read.</summary>
    public long Length { get; private set; }

    /// <summary>The complete lines among those bytes.</summary>
    public long LineCount { get; private set; }

    /// <summary>The bytes of the trailers that have been read, with the empty line that ends them.</summary>
    public long TrailerLength { get; private set; }

    /// <summary>Expects the head of the next request.</summary>
    public void BeginHead()
    {
        _part = Part.BeforeHead;
        Length = 0;
        LineCount = 0;
        TrailerLength = 0;
    }

    /// <summary>Expects the body. Only a chunked body has trailers, so no other body is read.</summary>
    public void BeginBody(bool isChunked)
    {
        _part = isChunked ? Part.ChunkSize : Part.Done;
        _chunkLength = 0;
    }

    /// <summary>Reads up to the end of the head or of the trailers, and returns the number of bytes read.</summary>
    public long Read(ReadOnlySequence<byte> buffer)
    {
        long length = 0;
        foreach (var segment in buffer)
        {
            var bytes = segment.Span;
            while (!bytes.IsEmpty && _part != Part.Done)
            {
                bytes = bytes[ReadPiece(bytes)..];
            }

            length += segment.Length - bytes.Length;
            if (_part == Part.Done)
            {
                break;
            }
        }

        return length;
    }

    private int ReadPiece(ReadOnlySpan<byte> bytes) =>
        _part switch
        {
            Part.BeforeHead => SkipEmptyLines(bytes),
            Part.ChunkSize => ReadDigit((char)bytes[0]),
            Part.ChunkExtension => SkipExtension(bytes),
            Part.ChunkData => SkipData(bytes),
            _ => ReadLine(bytes),
        };

    private int SkipEmptyLines(ReadOnlySpan<byte> bytes)
    {
        var start = bytes.IndexOfAnyExcept("\r\n"u8);
        if (start < 0)
        {
            return bytes.Length;
        }

        _part = Part.Head;
        return start;
    }

    private int ReadDigit(char digit)
    {
        if (!char.IsAsciiHexDigit(digit))
        {
            _part = Part.ChunkExtension;
            return 0;
        }

        // Kestrel rejects a larger size.
        var value = char.IsAsciiDigit(digit) ? digit - '0' : char.ToLowerInvariant(digit) - 'a' + 10;
        _chunkLength = Math.Min(int.MaxValue, (16 * _chunkLength) + value);
        return 1;
    }

    private int SkipExtension(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOf((byte)'\n');
        if (end < 0)
        {
            return bytes.Length;
        }

        _part = _chunkLength == 0 ? Part.Trailers : Part.ChunkData;
        _chunkLength += "\r\n".Length;
        return end + 1;
    }

    private int SkipData(ReadOnlySpan<byte> bytes)
    {
        var length = (int)Math.Min(bytes.Length, _chunkLength);
        _chunkLength -= length;
        _part = _chunkLength == 0 ? Part.ChunkSize : Part.ChunkData;
        return length;
    }

    private int ReadLine(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOf((byte)'\n');
        var piece = end < 0 ? bytes : bytes[..(end + 1)];
        Length += piece.Length;
        TrailerLength += _part == Part.Trailers ? piece.Length : 0;
        _isLineEmpty = _isLineEmpty && !piece.ContainsAnyExcept("\r\n"u8);
        if (end >= 0)
        {
            LineCount++;
            _part = _isLineEmpty ? Part.Done : _part;
            _isLineEmpty = true;
        }

        return piece.Length;
    }
}
