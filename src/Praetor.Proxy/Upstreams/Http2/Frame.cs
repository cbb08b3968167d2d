using System.Buffers.Binary;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>One frame of HTTP/2 (RFC 9113, section 4.1).</summary>
internal readonly ref struct Frame(FrameType type, FrameFlags flags, int streamId, ReadOnlySpan<byte> payload)
{
    public const int HeaderLength = 9;

    /// <summary>The default limit. The proxy neither allows nor sends longer frames.</summary>
    public const int PayloadLengthMax = 16 * 1024;

    private const int PriorityLength = 5;

    public FrameType Type => type;

    /// <summary>0 for a frame that concerns the whole connection.</summary>
    public int StreamId => streamId;

    public ReadOnlySpan<byte> Payload { get; } = payload;

    /// <summary>Removes the first frame from the bytes. Returns false if that frame is incomplete.</summary>
    /// <exception cref="InvalidResponseException">The frame is too long.</exception>
    public static bool TryRead(scoped ref ReadOnlySpan<byte> bytes, out Frame frame)
    {
        frame = default;
        if (bytes.Length < HeaderLength)
        {
            return false;
        }

        var length = (int)(BinaryPrimitives.ReadUInt32BigEndian(bytes) >> 8);
        if (length > PayloadLengthMax)
        {
            throw new InvalidResponseException("it is not HTTP/2, or a frame is too long");
        }

        if (bytes.Length < HeaderLength + length)
        {
            return false;
        }

        var id = BinaryPrimitives.ReadInt32BigEndian(bytes[5..]) & int.MaxValue;
        frame = new Frame((FrameType)bytes[3], (FrameFlags)bytes[4], id, bytes.Slice(HeaderLength, length));
        bytes = bytes[(HeaderLength + length)..];
        return true;
    }

    public bool Has(FrameFlags flag) => (flags & flag) != 0;

    /// <summary>Returns the 31 bits at an offset of the payload, such as a stream ID or an error code.</summary>
    /// <exception cref="InvalidResponseException">The frame is too short.</exception>
    public int GetNumber(int offset) =>
        offset + sizeof(int) <= Payload.Length
            ? BinaryPrimitives.ReadInt32BigEndian(Payload[offset..]) & int.MaxValue
            : throw Malformed();

    /// <summary>Returns the payload of a DATA or HEADERS frame without its padding and its priority.</summary>
    /// <exception cref="InvalidResponseException">The frame is too short.</exception>
    public ReadOnlySpan<byte> GetContent()
    {
        var start = type == FrameType.Headers && Has(FrameFlags.Priority) ? PriorityLength : 0;
        var end = Payload.Length;
        if (Has(FrameFlags.Padded))
        {
            start++;
            end -= Payload.IsEmpty ? 0 : Payload[0];
        }

        return start <= end ? Payload[start..end] : throw Malformed();
    }

    /// <param name="buffer">Has room for the header and the payload.</param>
    public void WriteTo(Span<byte> buffer)
    {
        BinaryPrimitives.WriteInt32BigEndian(buffer, (Payload.Length << 8) | (int)type);
        buffer[4] = (byte)flags;
        BinaryPrimitives.WriteInt32BigEndian(buffer[5..], streamId);
        Payload.CopyTo(buffer[HeaderLength..]);
    }

    /// <summary>Returns the error for a frame that breaks the protocol.</summary>
    public InvalidResponseException Malformed() =>
        new($"an HTTP/2 frame of the type {type} is malformed or unexpected");
}

/// <summary>See RFC 9113, section 6. A frame of another type is ignored.</summary>
internal enum FrameType
{
    Data = 0,
    Headers = 1,
    Reset = 3,
    Settings = 4,
    PushPromise = 5,
    Ping = 6,
    GoAway = 7,
    WindowUpdate = 8,
    Continuation = 9,
}

[Flags]
internal enum FrameFlags
{
    None = 0,
    EndStream = 0x01,
    Acknowledgment = EndStream,
    EndHeaders = 0x04,
    Padded = 0x08,
    Priority = 0x20,
}
