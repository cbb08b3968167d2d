namespace Praetor.Foundation.Metering;

/// <summary>
/// Finds the frames in one direction of an HTTP/2 connection (RFC 9113, section 4.1), however the bytes are split. It
/// buffers nothing and validates nothing, because Kestrel closes the connection at an invalid frame.
/// </summary>
/// <param name="prefaceLength">How many bytes precede the first frame.</param>
internal sealed class Http2Frames(int prefaceLength)
{
    private const int HeaderLength = 9;

    private const byte DataType = 0;
    private const byte HeadersType = 1;
    private const byte ResetType = 3;
    private const byte ContinuationType = 9;

    private const byte EndStreamFlag = 0x01;
    private const byte EndHeadersFlag = 0x04;
    private const byte PaddedFlag = 0x08;
    private const byte PriorityFlag = 0x20;
    private const int PriorityLength = 5;

    // The preface passes as the payload of a frame of an unknown type.
    private readonly byte[] _header = [0, 0, (byte)prefaceLength, byte.MaxValue, 0, 0, 0, 0, 0];
    private int _headerLength = HeaderLength;
    private int _payloadRead;
    private int _paddingLength;

    public int StreamId => ((_header[5] & 0x7f) << 24) | (_header[6] << 16) | (_header[7] << 8) | _header[8];

    public bool IsData => Type == DataType;

    public bool IsHeaders => Type == HeadersType;

    public bool IsReset => Type == ResetType;

    public bool EndsStream => Type is DataType or HeadersType && HasFlag(EndStreamFlag);

    public bool EndsHeaders => Type is HeadersType or ContinuationType && HasFlag(EndHeadersFlag);

    /// <summary>Whether the last read has reached the end of the frame.</summary>
    public bool IsComplete => _headerLength == HeaderLength && _payloadRead == PayloadLength;

    public int PayloadLength => (_header[0] << 16) | (_header[1] << 8) | _header[2];

    private byte Type => _header[3];

    /// <summary>Reads the next piece of one frame, which the properties then describe.</summary>
    /// <param name="bytes">The bytes that have not been read yet.</param>
    /// <param name="headerBlock">The part of the piece that holds compressed headers.</param>
    /// <returns>False if more bytes are needed.</returns>
    public bool TryRead(scoped ref ReadOnlySpan<byte> bytes, out ReadOnlySpan<byte> headerBlock)
    {
        headerBlock = default;
        if (bytes.IsEmpty || !TryReadHeader(ref bytes))
        {
            return false;
        }

        var piece = bytes[..Math.Min(bytes.Length, PayloadLength - _payloadRead)];
        bytes = bytes[piece.Length..];
        headerBlock = Type switch
        {
            HeadersType => TrimPaddingAndPriority(piece),
            ContinuationType => piece,
            _ => default,
        };
        _payloadRead += piece.Length;
        return true;
    }

    private bool TryReadHeader(scoped ref ReadOnlySpan<byte> bytes)
    {
        if (IsComplete)
        {
            _headerLength = 0;
            _payloadRead = 0;
            _paddingLength = 0;
        }

        var length = Math.Min(bytes.Length, HeaderLength - _headerLength);
        bytes[..length].CopyTo(_header.AsSpan(_headerLength));
        bytes = bytes[length..];
        _headerLength += length;
        return _headerLength == HeaderLength;
    }

    private ReadOnlySpan<byte> TrimPaddingAndPriority(ReadOnlySpan<byte> piece)
    {
        if (HasFlag(PaddedFlag) && _payloadRead == 0 && !piece.IsEmpty)
        {
            _paddingLength = piece[0];
        }

        var prefixLength = (HasFlag(PaddedFlag) ? 1 : 0) + (HasFlag(PriorityFlag) ? PriorityLength : 0);
        var start = Math.Clamp(prefixLength - _payloadRead, 0, piece.Length);
        return piece[start..Math.Clamp(PayloadLength - _paddingLength - _payloadRead, start, piece.Length)];
    }

    private bool HasFlag(byte flag) => (_header[4] & flag) != 0;
}
